// What a program does with the types that openapi-typescript makes. `tests/harness/generated_client.py` does the same in Python.

import createClient from "openapi-fetch";
import type { components, paths } from "./hall.js";

declare const process: { argv: [string, string, string] };

const { base, citizen, department, name, file } = JSON.parse(process.argv[2]) as Record<string, string>;
const clientOf = (token: string) => createClient<paths>({ baseUrl: base, headers: { Authorization: `Bearer ${token}` } });
const [anybody, person, office] = [createClient<paths>({ baseUrl: base }), clientOf(citizen), clientOf(department)];

const given = <T,>({ data, error }: { data?: T; error?: components["schemas"]["Problem"] }): NonNullable<T> => {
  if (!data) throw new Error(JSON.stringify(error));
  return data;
};

const found = given(await anybody.GET("/api/v1/items", { params: { query: { q: "residence permit", limit: 1 } } }));
const item = found.items[0]!.code;
const { example } = given(await anybody.GET("/api/v1/items/{code}", { params: { path: { code: item } } }));
const filed = given(await person.POST("/api/v1/cases", { body: { item, form: example! } }));

const path = { number: filed.number };
const { asked } = given(await person.GET("/api/v1/cases/{number}/documents", { params: { path } }));
const document = asked[0]!.code;
const form = new FormData();
form.set("file", await (await fetch(file)).blob(), "paper.pdf");
const handedIn = given(
  await person.POST("/api/v1/cases/{number}/documents", {
    params: { path, query: { document } },
    body: { file },
    bodySerializer: () => form,
  }),
);
const kept = await person.GET("/api/v1/documents/{file}", { params: { path: { file: handedIn.id } }, parseAs: "blob" });

const body = { name, filter: { items: [item] } };
const subscription = given(await office.POST("/api/v1/subscriptions", { body }));
const refused = await person.POST("/api/v1/cases", { body: { item, form: {} } });

console.log(
  JSON.stringify({
    item,
    status: filed.status,
    year: new Date(filed.submitted_at).getFullYear(),
    bytes: kept.data!.size,
    filter: [subscription.filter.items, subscription.filter.departments],
    refused: [refused.error!.status, refused.error!.errors![0]!.pointer],
  }),
);
