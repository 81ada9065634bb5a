"""Query parameters: a response is what the client asked for, or names what the route does not know."""

import pytest
from chassis_shop import Shop

REFUSED = {
    "/things/found?state=old": "there is no `state`: this path takes `status`",
    "/things/found?Status=old": "there is no `Status`: did you mean `status`?",
    "/things/found?statsu=old": "there is no `statsu`: did you mean `status`?",
    "/things/found?staus=old": "there is no `staus`: did you mean `status`?",
    "/things/found?wird=a": "there is no `wird`: did you mean `word`?",
    "/things/found?filter[status]=old": "there is no `filter[status]`: this path takes `status`, `owner_id`, `word`",
    "/things/found?ownerId=1": "there is no `ownerId`: did you mean `owner_id`?",
    "/things/found?status=old&sort=word": "there is no `sort`: this path takes",
    "/things?page=2": "there is no `page`: this path takes `limit`",
    "/things?per_page=2": "there is no `per_page`: this path takes `limit`",
    "/things?$top=2": "there is no `$top`: this path takes `limit`",
    "/things?q=a": "there is no `q`: this path takes `limit`",
    "/things/found?id=7": "there is no `id`: this path takes `status`, `owner_id`, `word`",
    "/things?limit=1&limit=2": "`limit` has two different values: send one",
    "/things/found?status=new&status=old": "`status` has two different values: send one",
}
ANSWERED = {
    "/things?utm_source=mail&_=17&fbclid=x&v=2&lang=en": {"limit": 1},
    "/things?utm_source=a&utm_source=b": {"limit": 1},
    "/things?utm_limit=7": {"limit": 1},
    "/things?limit=": {"limit": 1},
    "/things?limit=&limit=7&page=": {"limit": 7},
    "/things?limit=7&limit=7": {"limit": 7},
    "/things/found?status=&owner_id=&word=": {"status": None, "owner_id": None, "word": []},
    "/things/found?word=a&word=b&word=": {"word": ["a", "b"]},
    "/things/free?page=2&sort=": {"page": "2", "sort": ""},
}


@pytest.mark.parametrize("path", REFUSED)
async def test_what_a_route_would_ignore_to_the_clients_surprise_is_refused_by_name(shop: Shop, path: str) -> None:
    answer = await shop.ask("GET", path)
    assert (answer.status, answer.headers["content-type"]) == (422, "application/problem+json")
    assert REFUSED[path] in answer.body["detail"]
    assert [error["field"].partition(".")[0] for error in answer.body["errors"]] == ["query"]


@pytest.mark.parametrize("path", ANSWERED)
async def test_what_changes_nothing_is_ignored(shop: Shop, path: str) -> None:
    answer = await shop.ask("GET", path)
    assert answer.status == 200
    assert answer.body | ANSWERED[path] == answer.body


async def test_an_endpoint_that_declares_no_parameters_may_read_them_from_the_request(shop: Shop) -> None:
    assert (await shop.ask("GET", "/things/page?page=2")).body == "page=2"


async def test_a_command_that_would_be_done_though_only_tried_is_refused(shop: Shop) -> None:
    tried = await shop.ask("POST", "/things/loose/noted?dry_run=true", json={"number": 1})
    assert (tried.status, "this path takes no parameters" in tried.body["detail"]) == (422, True)
    assert (await shop.ask("POST", "/things/loose/noted?number=2", json={"number": 1})).body == {"number": 1}
