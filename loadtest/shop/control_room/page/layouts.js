// The coordinates of the shop's map, for wide and narrow screens. The control room's layout.js explains the fields.
// A lane is drawn from left to right; these transforms move and rotate it into place.

const across = (x, y) => `translate(${x} ${y})`;
const back = (x, y) => `translate(${x} ${y}) scale(-1 1)`;
const down = (x, y) => `translate(${x} ${y}) rotate(90)`;
const up = (x, y) => `translate(${x} ${y}) rotate(-90)`;

const LABELS = {
  "#visitors": [["strong", "customers"]], edge: [["strong", "edge"]], broker: [["name", "RabbitMQ"]],
  "order>payment": [["strong", "order.placed"], ["soft", "vhost orders"]],
  "payment>order": [["strong", "payment.captured"], ["soft", "vhost payments"]],
  "order>notification": [["strong", "order.confirmed"], ["soft", "vhost orders"]],
  "notification>order": [["strong", "notification.sent"], ["soft", "vhost notifications"]],
  "payment>notification": [["soft", "payment.refunded"]],
  order: [["name", "order"]], payment: [["name", "payment"]], notification: [["name", "notification"]],
  provider: [["strong", "card provider"]], mailsink: [["strong", "mail server"]], redis: [["strong", "Redis"]],
};
const streams = (visitors, charges, emails) => ({
  visitors: [visitors, null, 5], charges: [charges, "payment>order", 1], emails: [emails, "notification>order", 1],
});

export const WIDE = {
  size: [1000, 448],
  broker: [282, 2, 430, 350],
  wires: [
    "M740 180H717a9 9 0 0 0-9 9V217a9 9 0 0 0 9 9H736",
    // every service writes to the primary, and reads from Redis and the standby
    "M882 178H984a12 12 0 0 1 12 12V364a12 12 0 0 1-12 12H202a12 12 0 0 1-12-12V344M811 344V376M219 376V396M443 376V396M729 376V396",
  ],
  lane: { length: 490, bend: [36, 80], gap: 9 },
  lanes: {
    "order>payment": across(250, 88),
    "payment>order": back(740, 156),
    "order>notification": across(250, 248),
    "notification>order": back(740, 316),
  },
  streams: streams("M44 88V188a12 12 0 0 0 12 12H114", "M882 100H931", "M882 278H931"),
  parts: {
    "#visitors": ["dot", 44, 78], edge: ["box", 12, 182, 64, 36],
    order: ["box", 116, 60, 134, 284], payment: ["box", 740, 60, 142, 130], notification: ["box", 740, 214, 142, 130],
    provider: ["dot", 941, 100], mailsink: ["dot", 941, 278],
    redis: ["disk", 206, 398], "postgres-1": ["disk", 430, 398], "postgres-2": ["disk", 716, 398],
  },
  heaps: { order: [136, 262, 12, 8], payment: [760, 166, 13, 2], notification: [760, 320, 13, 2] },
  cuts: { // each network partition's line, and its label's position
    "order|broker": ["M266 72V336", 266, 62], "payment|broker": ["M724 68V186", 727, 54], "notification|broker": ["M724 216V338"],
    "order|postgres": ["M170 357H210", 228, 362], "payment|provider": ["M906 82V118", 906, 74],
  },
  hits: { // a part's clickable area, if it differs from its box
    provider: [888, 84, 106, 72], mailsink: [888, 262, 106, 72],
    redis: [198, 392, 210, 44], "postgres-1": [422, 392, 170, 44], "postgres-2": [708, 392, 190, 44],
  },
  runs: { order: [136, 220], payment: [760, 130], notification: [760, 284] },
  copies: [[606, 412], [702, 412]],
  texts: {
    "#visitors": [44, 40, "mid"], "#visitors.rate": [44, 58, "mid"], "edge": [44, 205, "mid"], "edge.rate": [44, 238, "mid"],
    "broker": [300, 29], "broker.state": [696, 29, "end"],
    "order>payment": [300, 64], "order>payment.wait": [696, 64, "end"],
    "payment>order": [300, 132], "payment>order.wait": [696, 132, "end"],
    "payment>notification": [696, 195, "end"],
    "order>notification": [300, 224], "order>notification.wait": [696, 224, "end"],
    "notification>order": [300, 292], "notification>order.wait": [696, 292, "end"],
    "order": [132, 180], "order.state": [132, 199], "order.runs": [0, 224], "order.todo": [132, 245],
    "payment": [756, 89], "payment.state": [756, 108], "payment.runs": [0, 134], "payment.todo": [756, 154],
    "notification": [756, 243], "notification.state": [756, 262], "notification.runs": [0, 288], "notification.todo": [756, 308],
    "provider": [941, 130, "mid"], "provider.state": [941, 148, "mid"], "mailsink": [941, 308, "mid"], "mailsink.state": [941, 326, "mid"],
    "redis": [242, 410], "redis.state": [242, 428],
    "postgres-1": [466, 410], "postgres-1.state": [466, 428], "postgres-2": [752, 410], "postgres-2.state": [752, 428],
    "#copies": [654, 404, "mid"], "#grain": [25, 410],
  },
  grain: [15, 405.5],
  labels: LABELS,
  outboxes: true,
};

export const NARROW = {
  size: [350, 672],
  broker: [14, 130, 322, 228],
  cover: [17, 133, 316, 61], // the lanes run behind the labels
  wires: [
    "M205 36V62",
    "M157 372V352a8 8 0 0 1 8-8H185a8 8 0 0 1 8 8V367",
    "M14 88H12a8 8 0 0 0-8 8V546a8 8 0 0 0 8 8H338a8 8 0 0 0 8-8V448a8 8 0 0 0-8-8H336M14 440H4M17 554V574M141 554V574M265 554V574",
  ],
  lane: { length: 258, bend: [84, 112], gap: 8 },
  lanes: {
    "order>payment": down(56, 114),
    "payment>order": up(135, 372),
    "order>notification": down(215, 114),
    "notification>order": up(294, 372),
  },
  streams: streams("M108 20H174", "M40 484V507", "M208 484V507"),
  parts: {
    "#visitors": ["dot", 99, 20], edge: ["box", 176, 4, 58, 32],
    order: ["box", 14, 62, 322, 52], payment: ["box", 14, 372, 154, 112], notification: ["box", 182, 372, 154, 112],
    provider: ["dot", 40, 516], mailsink: ["dot", 208, 516],
    "postgres-1": ["disk", 4, 576], "postgres-2": ["disk", 128, 576], redis: ["disk", 252, 576],
  },
  heaps: { payment: [32, 469, 14, 1], notification: [200, 469, 14, 1] },
  cuts: {
    "order|broker": ["M28 122H322"], "payment|broker": ["M28 364H160"], "notification|broker": ["M186 364H322"],
    "order|postgres": ["M-6 122H16"], "payment|provider": ["M22 496H58"],
  },
  hits: {
    provider: [24, 496, 144, 44], mailsink: [192, 496, 144, 44],
    "postgres-1": [-2, 570, 110, 78], "postgres-2": [122, 570, 110, 78], redis: [246, 570, 104, 78],
  },
  runs: { order: [238, 89], payment: [32, 433], notification: [200, 433] },
  copies: [[38, 590], [120, 590]],
  texts: {
    "#visitors": [0, 16], "#visitors.rate": [0, 33], "edge": [205, 25, "mid"], "edge.rate": [246, 25],
    "broker": [26, 150], "broker.state": [326, 150, "end"],
    "order>payment": [56, 172, "mid"], "order>payment.wait": [56, 188, "mid"],
    "payment>order": [135, 172, "mid"], "payment>order.wait": [135, 188, "mid"],
    "order>notification": [215, 172, "mid"], "order>notification.wait": [215, 188, "mid"],
    "notification>order": [294, 172, "mid"], "notification>order.wait": [294, 188, "mid"],
    "order": [28, 94], "order.state": [88, 93], "order.runs": [0, 93],
    "payment": [28, 399], "payment.state": [28, 417], "payment.runs": [0, 437], "payment.todo": [28, 455],
    "notification": [196, 399], "notification.state": [196, 417], "notification.runs": [0, 437], "notification.todo": [196, 455],
    "provider": [56, 513], "provider.state": [56, 530], "mailsink": [224, 513], "mailsink.state": [224, 530],
    "postgres-1": [4, 625], "postgres-1.state": [4, 642], "postgres-2": [128, 625], "postgres-2.state": [128, 642],
    "redis": [252, 625], "redis.state": [252, 642], "#grain": [18, 668],
  },
  grain: [8, 663.5],
  labels: { // shortened to fit
    ...LABELS,
    "order>payment": [["strong", "placed"]], "payment>order": [["strong", "captured"]],
    "order>notification": [["strong", "confirmed"]], "notification>order": [["strong", "sent"]],
  },
};
