import { expect } from "@playwright/test";
import { act, call, createQueue, depth, monitor, publish } from "./broker.js";
import { test } from "./console.js";

/** The user "support" has the on-call roles, reprise-operator and reprise-browse. */
const ON_CALL = "support";
const DEAD = "queues/%23DEAD_MSG_QUEUE";

const publishOrder = (topic, id, body = "{}") => publish(topic, body, undefined, { "Solace-Correlation-ID": id });

test("a queue that one message blocks is unblocked from the overview in three actions", async ({ ui }) => {
  await publish("bookings/eu", '{"account": "closed"}');
  for (let count = 0; count < 20; count++) await publish("bookings/eu", '{"account": "open"}');
  await ui.signIn(ON_CALL);
  const attention = ui.card("Needs attention");
  await expect(ui.row("bookings", attention)).toContainText("Blocked");
  await ui.inspect("blocked-overview", { phone: true });

  await ui.link("bookings", attention).click();
  await ui.sees(/Could not book.*Caused by SQLException: Account 4711 is closed/);
  await ui.inspect("blocked-queue", { phone: true });
  await ui.button("Dead-letter").click();
  await ui.confirm("Dead-letter");

  await ui.sees("No messages are waiting");
  await expect(ui.main.locator(".heading .badge")).toHaveText("OK");
  await expect.poll(() => monitor("queues/bookings")).toMatchObject({ acknowledgedMsgs: 20, deadLetteredMsgs: 1 });
  await ui.link("Dead letters").click();
  await expect(ui.card("By cause")).toContainText(/at BookingBean\.\w+\(BookingBean\.java:\d+\)/);
  await ui.inspect("causes", { phone: true });
  await ui.button(/Open message/).click();
  await ui.dialog.getByText("Stack trace").click();
  await expect(ui.dialog).toContainText(/BookingBean\.onMessage.*Caused by: java\.sql\.SQLException/s);
  await ui.inspect("stack-trace", { phone: true });
  await ui.link("History", ui.dialog).click();
  await ui.sees(/Published, failed.*dead-lettered/);
  await ui.open("queues/bookings/dead");
  await ui.button("Delete all").click();
  await ui.confirm("Delete");
});

test("a correlation id shows that its message failed twice, was retried and was then consumed", async ({
  ui,
  page,
}) => {
  const quake = JSON.stringify({ id: "warning-7", tsunami: 1, place: "Kodiak" });
  await call("POST", "rest/v1/default/QUEUE/earthquake-alerts", quake, undefined, {
    "Solace-Correlation-ID": "warning-7",
  });
  const deadLetters = () => monitor(`${DEAD}/msgs?where=correlationId==warning-7`);
  await expect.poll(deadLetters).toHaveLength(1);
  await act(`${DEAD}/msgs/${(await deadLetters())[0].msgId}/retry`);
  await expect.poll(() => depth("earthquake-alerts")).toBe(0);

  await ui.signIn(ON_CALL);
  await ui.link("Find a message", page).click();
  await ui.field("Correlation ID or message ID").fill("warning-7");
  await page.keyboard.press("Enter");

  await expect(ui.main.locator(".events .badge")).toContainText([
    "Published",
    "Failed",
    "Failed",
    "Dead lettered",
    "Retried",
    "Acknowledged",
  ]);
  await ui.sees("Published, failed twice, dead-lettered, retried, acknowledged");
  await ui.sees("No tsunami warning centre for Kodiak");
  await ui.inspect("history", { phone: true });
  await ui.open("find?id=unknown");
  await ui.sees("No message has this ID");
});

test("messages are searched, moved and deleted, and a group of dead letters is retried", async ({ ui, page }) => {
  await createQueue("returns");
  for (const queue of ["orders", "invoices"]) await createQueue(queue, "sales/>", { deadMsgQueue: "returns" });
  for (const id of ["a,1", "a*", "b"]) await publishOrder("sales/eu", id);
  async function search(by, text) {
    await ui.field("Search by").selectOption(by);
    await ui.field("Search messages").fill(text);
    await page.keyboard.press("Enter");
  }
  const rows = ui.row("sales/eu");

  await ui.signIn(ON_CALL, "queues/orders");
  await search("Correlation ID", "a*");
  await expect(rows).toHaveCount(1);
  await ui.button(/Open message/).click();
  await ui.button("Move").click();
  await ui.field("Target queue").fill("invoices");
  await ui.inspect("move");
  await page.keyboard.press("Enter");
  await ui.sees("No matches");
  await search("Selector", "JMSCorrelationID = 'a,1'");
  await ui.button(/Open message/).click();
  await ui.button("Delete", ui.dialog).click();
  await ui.button("Delete", page.getByRole("dialog", { name: "Delete message" })).click();
  await expect.poll(async () => [await depth("orders"), await depth("invoices")]).toEqual([1, 4]);
  await ui.dialog.first().waitFor({ state: "detached" });

  await ui.open("replay/messages");
  await search("Correlation ID", "a,1");
  await expect(rows).toHaveCount(1);

  for (const queue of ["orders", "invoices"]) await act(`queues/${queue}/deadLetterMsgs`);
  await ui.open("dead-letters?queue=returns");
  const group = ui.row("invoices", ui.card("By cause"));
  await ui.button("Show", group).click();
  await expect(rows).toHaveCount(4);
  await expect(ui.button("Delete all")).toHaveCount(0);
  await ui.button("Retry group", group).click();
  await ui.confirm("Retry");
  expect([await depth("returns"), await depth("invoices")]).toEqual([1, 4]);
});

test("a filter with a trailing space gets a warning, and the route tester explains it", async ({ ui, page }) => {
  await createQueue("parcels");
  await createQueue("tracking", "parcels/>");
  await ui.signIn("admin", "queues/parcels/subscriptions");
  await ui.button("New subscription").click();
  await ui.field("Topic filter").fill("parcels/> ");
  await ui.confirm("Create");
  await expect(page.locator(".toast .warning")).toContainText("space");
  await expect(ui.row("parcels/>")).toContainText("space");
  await ui.inspect("filter-warning");
  await ui.button("Dismiss").click();

  await ui.open("find/routes");
  await ui.field("Topic").fill("parcels/eu");
  await ui.button("Test").click();
  await expect(ui.row("tracking")).toContainText("Receives");
  await expect(ui.row("Near miss")).toContainText("parcels");
  await ui.inspect("routes");
});

test("a replay counts what it would discard, and can keep the backlog and select messages", async ({ ui }) => {
  for (const id of ["b", "d"]) await publishOrder("ledger/eu", id);
  await createQueue("ledger", "ledger/>");
  for (const id of ["a", "c"]) await publishOrder("ledger/eu", id);
  await ui.signIn(ON_CALL, "queues/ledger/replay");
  await ui.field("Only messages that match").fill("JMSCorrelationID = 'b'");
  await expect(ui.field("Waiting messages")).toHaveValue("merge");
  await ui.field("Waiting messages").selectOption("replace");
  await ui.button("Preview replay").click();
  await expect(ui.stat("Never delivered")).toHaveText("2");
  await expect(ui.dialog.getByRole("alert")).toContainText("not be delivered");
  await ui.inspect("replay-discards");
  await ui.confirm("Cancel");

  await ui.field("Waiting messages").selectOption("keep");
  await ui.inspect("replay-form");
  await ui.button("Preview replay").click();
  await expect(ui.stat("To be replayed")).toHaveText("1");
  await expect(ui.stat("Kept")).toHaveText("2");
  await ui.confirm("Start replay");
  await ui.sees("1 replayed");
  await expect.poll(() => depth("ledger")).toBe(3);
  await act("queues/ledger/cancelReplay");
});

test("an alarm of another VPN appears on every page and links to its queue", async ({ ui, page }) => {
  const config = "SEMP/v2/config/msgVpns/depot";
  await call("PUT", config, "{}");
  await call(
    "PUT",
    `${config}/queues/crates`,
    '{"ingressEnabled": true, "egressEnabled": true, "maxMsgSpoolUsage": 1}',
  );
  await call("POST", "rest/v1/depot/QUEUE/crates", "x".repeat(950_000), "text/plain");

  await ui.signIn("monitor", "snapshots");
  await expect(ui.card("Alarms")).toContainText("Warning: Endpoint filling");
  await ui.link("crates in VPN depot").click();
  await expect(page.getByRole("meter", { name: "Quota used" })).toHaveAttribute("aria-valuenow", "95");
  await expect(ui.card("Backlog")).toContainText(/Stored\s*1/);
  await ui.inspect("nearly-full");
  await ui.link("Find a message", page).click();
  await ui.sees("This VPN keeps no message history");
  await ui.open("queues/earthquake-alerts/settings");
  await ui.sees(/Max redelivery2.*Set by consumer.*Otherwise: No limit/);
  await ui.inspect("effective-limit");
  await call("DELETE", `${config}/queues/crates`);
});
