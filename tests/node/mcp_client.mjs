// Calls tools with the official TypeScript client, which checks each result against the tool's output schema.

import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";

const { url, calls } = JSON.parse(process.argv[2]);
const client = new Client({ name: "tests", version: "1" });
await client.connect(new StreamableHTTPClientTransport(new URL(url)));
const { tools } = await client.listTools();
const results = {};
for (const { name } of tools) {
  results[name] = (await client.callTool({ name, arguments: calls[name] })).structuredContent;
}
await client.close();
console.log(JSON.stringify({ done: results }));
