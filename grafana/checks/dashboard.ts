// The type of a dashboard's JSON file. Grafana's types omit the options of each panel type and data source,
// so this file adds them for the panel types in use.
import type {
    AnnotationQuery,
    Dashboard as Shared,
    DataQuery,
    FieldConfigSource,
    Panel as AnyPanel,
    RowPanel,
} from "@grafana/schema";
import type * as heatmap from "@grafana/schema/dist/types/raw/composable/heatmap/panelcfg/x/types.gen";
import type * as stat from "@grafana/schema/dist/types/raw/composable/stat/panelcfg/x/types.gen";
import type * as timeline from "@grafana/schema/dist/types/raw/composable/statetimeline/panelcfg/x/types.gen";
import type * as table from "@grafana/schema/dist/types/raw/composable/table/panelcfg/x/types.gen";
import type * as timeseries from "@grafana/schema/dist/types/raw/composable/timeseries/panelcfg/x/types.gen";

/** A type as it appears in JSON: an enum becomes the union of its strings. */
type Json<T> = T extends string ? `${T}` : T extends object ? { [Key in keyof T]: Json<T[Key]> } : T;

/** Grafana adds its defaults for what is left out. */
type Some<T> = T extends unknown[] ? T : T extends object ? { [Key in keyof T]?: Some<T[Key]> } : T;

interface Query extends DataQuery {
    exemplar?: boolean;
    expr: string;
    format?: "time_series" | "table" | "heatmap";
    instant?: boolean;
    interval?: string;
    legendFormat?: string;
    range?: boolean;
}

interface Fields<Custom> extends Omit<FieldConfigSource, "defaults"> {
    defaults: Omit<FieldConfigSource["defaults"], "custom"> & { custom?: Some<Custom> };
}

interface Panel<Type, Options, Custom> extends Omit<AnyPanel, "type" | "options" | "fieldConfig" | "targets"> {
    type: Type;
    options: Some<Options>;
    fieldConfig: Fields<Custom>;
    targets: Query[];
}

type Panels =
    | Panel<"heatmap", heatmap.Options, heatmap.FieldConfig>
    | Panel<"stat", stat.Options, {}>
    | Panel<"state-timeline", timeline.Options, timeline.FieldConfig>
    | Panel<"table", table.Options, table.FieldConfig>
    | Panel<"timeseries", timeseries.Options, timeseries.FieldConfig>;

type Row = Omit<RowPanel, "panels"> & { panels: Panels[] };

/** The Prometheus data source's options for an annotation. */
type Events = AnnotationQuery<Query> & { titleFormat?: string; textFormat?: string };

export type Dashboard = Json<
    Omit<Shared, "panels" | "annotations"> & { panels: (Panels | Row)[]; annotations: { list: Events[] } }
>;
