"""A third-party application that uses the API client that `openapi-python-client` generates.
`tests/node/generated_client.mts` does the same in TypeScript."""

from __future__ import annotations

import json
import sys
from base64 import b64decode, b64encode
from io import BytesIO
from uuid import UUID

from httpx import Timeout
from one_hall_client import AuthenticatedClient, Client
from one_hall_client.api.cases import submit_case
from one_hall_client.api.documents import add_bytes, add_to_case, create_upload, list_case_documents, read_document
from one_hall_client.api.items import get_item, list_items
from one_hall_client.api.subscriptions import create_subscription
from one_hall_client.models import (
    AddToCaseBody,
    Case,
    CaseFiling,
    CaseFilingForm,
    Documents,
    EventFilter,
    Item,
    ItemList,
    Problem,
    Subscription,
    SubscriptionRequest,
)
from one_hall_client.models import File as KeptFile
from one_hall_client.types import File


def expect_type[T](response: object, kind: type[T]) -> T:
    assert isinstance(response, kind), response
    return response


params = json.loads(sys.argv[1])
base, timeout = params["base"], Timeout(60)
anybody = Client(base, timeout=timeout)
person, office = (AuthenticatedClient(base, token=params[who], timeout=timeout) for who in ("citizen", "department"))
content = b64decode(params["file"].partition(",")[2])

item = expect_type(list_items.sync(client=anybody, q="residence permit", limit=1), ItemList).items[0].code
example = expect_type(get_item.sync(item, client=anybody), Item).to_dict()["example"]
filing = CaseFiling(item=item, form=CaseFilingForm.from_dict(example))
filed = expect_type(submit_case.sync(client=person, body=filing), Case)

document = expect_type(list_case_documents.sync(filed.number, client=person), Documents).asked[0].code
form = AddToCaseBody(file=File(BytesIO(content), "paper.pdf", "application/pdf"))
handed_in = expect_type(add_to_case.sync(filed.number, client=person, body=form, document=document), KeptFile)
downloaded = expect_type(read_document.sync(handed_in.id, client=person), File)

about = {"filename": "again.pdf", "document": document, "case": filed.number}
metadata = ",".join(f"{name} {b64encode(value.encode()).decode()}" for name, value in about.items())
begun = create_upload.sync_detailed(
    client=person, tus_resumable="1.0.0", upload_length=str(len(content)), upload_metadata=metadata
)
upload = UUID(begun.headers["location"].rpartition("/")[2])
sent = add_bytes.sync_detailed(
    upload, client=person, body=File(BytesIO(content)), tus_resumable="1.0.0", upload_offset="0"
)
assert sent.headers["upload-offset"] == str(len(content)), sent

subscription_request = SubscriptionRequest(name=params["name"], filter_=EventFilter(items=[item]))
subscription = expect_type(create_subscription.sync(client=office, body=subscription_request), Subscription)
nothing = CaseFiling(item=item, form=CaseFilingForm())
refused = expect_type(submit_case.sync(client=person, body=nothing), Problem)
assert refused.errors

print(
    json.dumps(
        {
            "item": item,
            "status": filed.status,
            "year": filed.submitted_at.year,
            "bytes": len(downloaded.payload.read()),
            "filter": [subscription.filter_["items"], subscription.filter_["departments"]],
            "refused": [refused.status, refused.errors[0].pointer],
        }
    )
)
