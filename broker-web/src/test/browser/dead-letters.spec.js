import { expect } from "@playwright/test";
import { act, createQueue, depth, monitor, publish, put, remove, request, send } from "./broker.js";
import { test } from "./console.js";

/** Returns the id of the dead letter. */
async function deadLetter(queue, text, headers) {
  await send(queue, text, headers);
  await act(`queues/${queue}/deadLetterMsgs`);
  return (await monitor("queues/rejects/msgs?order=desc"))[0].msgId;
}

async function correct(ui, id, text) {
  await ui.open(`queues/stock/dead?message=${id}`);
  await ui.button("Edit and retry").click();
  await ui.field("Payload").fill(text);
  await ui.button("Retry", ui.dialog).click();
}

test.beforeEach(async () => {
  await createQueue("rejects");
  await createQueue("stock", undefined, { deadMsgQueue: "rejects" });
});

test.afterEach(async ({ ui }) => {
  await ui.page.close();
  await remove("queues/stock", "queues/rejects");
});

test("the history of a corrected dead letter goes on", async ({ ui }) => {
  const id = await deadLetter("stock", "six", { "Solace-Correlation-ID": "count-6" });
  await ui.signIn("admin");
  await correct(ui, id, "6");
  await ui.sees("Replaced message");
  const consumers = "rest/v1/default/QUEUE/stock/consumers";
  const post = async (path, body) => (await request("POST", consumers + path, JSON.stringify(body))).json();
  const { consumerId } = await post("", {});
  const { messages } = await post(`/${consumerId}/messages`, { wait: "PT20S" });
  await post(`/${consumerId}/settlements`, { accept: [messages[0].token] });

  await ui.open("find?id=count-6");
  await ui.sees("Published, dead-lettered, corrected, acknowledged");
});

test("an id that is pasted with spaces is found", async ({ ui }) => {
  await deadLetter("stock", "tea", { "Solace-Correlation-ID": "pasted-1" });
  await ui.signIn("admin", "queues/stock/dead");
  await ui.field("Search messages").fill(" pasted-1 ");
  await ui.button("Search").click();
  await expect(ui.button("Retry all")).toBeHidden();
  await expect(ui.button(/Open message/)).toHaveCount(1);

  await ui.open("find");
  await ui.field("Correlation ID or message ID").fill(" pasted-1 ");
  await ui.button("Find").click();
  await ui.sees("Matched byCorrelation ID");
});

test("expired messages are found on their own queue, and a dead message queue shows what it holds", async ({ ui }) => {
  await createQueue("stale");
  await createQueue("stock", undefined, { deadMsgQueue: "rejects", expiryMsgQueue: "stale", respectTtlEnabled: true });
  await send("stock", "old offer", { "Solace-Time-To-Live-In-ms": "1" });
  await expect.poll(() => depth("stale")).toBe(1);

  await ui.signIn("admin", "queues/stock/dead");
  await ui.sees("old offer");
  await deadLetter("stock", "wrong count");
  await ui.button("Show rejects").click();
  await ui.sees("wrong count");
  await ui.sees("stale holds 1 dead letter");
  await ui.inspect("two-dead-message-queues", { phone: true });

  await ui.open("queues/rejects/dead");
  await ui.sees("wrong count");
  await ui.open("dead-letters?queue=rejects");
  await ui.button("Show stale").click();
  await ui.sees("old offer");
  await ui.page.close();
  await createQueue("stock", undefined, { deadMsgQueue: "rejects" });
  await remove("queues/stale");
});

test("a long property keeps its digits", async ({ ui }) => {
  const id = await deadLetter("stock", "tea", { "Solace-User-Property-order": "1524831183200260097; type=int64" });
  await ui.signIn("admin", `queues/stock/dead?message=${id}`);
  await ui.sees("order = 1524831183200260097");
});

test("a correction keeps the line ends", async ({ ui }) => {
  const id = await deadLetter("stock", "MSH|1\rPID|2\nOBX|3\r\nEND");
  const other = await deadLetter("stock", "a\rb\rc\nd");
  await ui.signIn("admin");
  const bodies = async () => (await monitor("queues/stock/msgs?content=true")).map((each) => each.payloadPreview);
  await correct(ui, id, "MSH|1\nPID|7\nOBX|3\nEND");
  await expect.poll(bodies).toEqual(["MSH|1\rPID|7\nOBX|3\r\nEND"]);

  await ui.dialog.waitFor({ state: "detached" });
  await correct(ui, other, "A\nb\nnew\nc\nD");
  await ui.sees("different line ends");
  await ui.field("Payload").fill("a\nb\nnew\nc\nd");
  await ui.confirm("Retry");
  expect((await bodies())[1]).toBe("a\rb\rnew\rc\nd");
});

test("a queue and a topic endpoint of the same name keep their dead letters apart", async ({ ui }) => {
  await put("topicEndpoints/stock", { deadMsgQueue: "rejects" });
  await put("topicEndpoints/stock/subscriptions/stocktaking");
  await deadLetter("stock", "of the queue");
  for (const text of ["first", "second"]) await publish("stocktaking", text, "text/plain");
  await act("topicEndpoints/stock/deadLetterMsgs");

  await ui.signIn("admin", "queues/stock/dead");
  await ui.button("Delete all").click();
  await ui.confirm("Delete");
  expect(await depth("rejects")).toBe(2);

  await deadLetter("stock", "of the queue");
  await ui.open("topicEndpoints/stock/dead");
  await expect(ui.row("", ui.card("By cause"))).toHaveCount(1);
  await ui.button("Retry all").click();
  await ui.sees("Retry 2 dead letters from topic endpoint stock?");
  await ui.confirm("Retry");
  expect([await depth("rejects"), await depth("stock")]).toEqual([1, 0]);
  await ui.page.close();
  await remove("topicEndpoints/stock");
});

test("a double click retries once", async ({ ui, page }) => {
  for (const text of ["tea", "juice"]) await deadLetter("stock", text);
  const retries = [];
  page.on("request", (sent) => sent.url().endsWith("/retry") && retries.push(sent.url()));
  await ui.signIn("admin", "queues/stock/dead");
  await ui.button("Retry", ui.row("tea")).dblclick();
  await expect(ui.row("tea")).toHaveCount(0);
  expect(retries).toHaveLength(1);
  await ui.sees("Retried 1 message.");
});

test("a message that the queue's selector drops is not reported as sent", async ({ ui }) => {
  await createQueue("stock", undefined, { selector: "JMS_Reprise_ContentType = 'application/json'" });
  await ui.signIn("admin", "queues/stock");
  await ui.button("Send a message").click();
  await ui.field("Content type").selectOption("Text");
  await ui.confirm("Send");
  await ui.sees("stock did not keep the message");
  await ui.button("Send a message").click();
  await ui.confirm("Send");
  await ui.sees("Sent a message to stock.");
  expect(await depth("stock")).toBe(1);

  await ui.open("try");
  await ui.field("Send to").selectOption("Queue");
  await ui.field("Content type").selectOption("Text");
  await ui.field("Destination").fill("stock");
  await ui.button("Publish").click();
  await ui.sees("stock did not keep the message");
});
