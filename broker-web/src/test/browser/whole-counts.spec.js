import { expect } from "@playwright/test";
import { call } from "./broker.js";
import { test } from "./console.js";

const semp = (method, api, path, body) =>
  call(method, `SEMP/v2/${api}/msgVpns/counts${path}`, body && JSON.stringify(body));
const act = (queue, action, body = {}) => semp("PUT", "action", `/queues/${queue}/${action}`, body);
const depth = async (queue) => (await semp("GET", "monitor", `/queues/${queue}`)).spooledMsgCount;
const createQueue = (name, settings) =>
  semp("PUT", "config", `/queues/${name}`, { ingressEnabled: true, egressEnabled: true, ...settings });
const DEAD = "%23DEAD_MSG_QUEUE";

async function send(queue, count, text = "x") {
  for (let sent = 0; sent < count; sent++) await call("POST", `rest/v1/counts/QUEUE/${queue}`, text, "text/plain");
}

async function fail(queue, count) {
  await send(queue, count);
  await act(queue, "deadLetterMsgs");
}

test.beforeEach(async ({ ui }) => {
  await semp("PUT", "config", "", {});
  await ui.signIn("admin");
});

test.afterEach(async ({ page }) => {
  await page.close();
  await act(DEAD, "deleteMsgs");
  for (const { queueName } of await semp("GET", "config", "/queues?count=100&where=queueName!=%23*"))
    await semp("DELETE", "config", `/queues/${queueName}`);
  for (const { replayLogName } of await semp("GET", "config", "/replayLogs"))
    await semp("DELETE", "config", `/replayLogs/${replayLogName}`);
  await semp("DELETE", "config", "");
});

test("an action takes the messages that its dialog counted, and none that arrive meanwhile", async ({ ui, page }) => {
  for (const queue of ["mail", "payments"]) await createQueue(queue);
  await fail("mail", 2);
  await fail("payments", 3);
  await page.goto("#/counts/dead-letters");
  await ui.button("Newest first").click();
  await expect(ui.row("", ui.card("5 dead letters")).first()).toContainText("payments");
  const group = ui.row("payments", ui.card("By cause"));

  await ui.button("Retry group", group).click();
  await expect(ui.dialog).toContainText("Retry 3 dead letters from payments?");
  await ui.inspect("retry-group");
  await fail("payments", 4);
  await ui.confirm("Retry");
  expect([await depth("payments"), await depth(DEAD)]).toEqual([3, 6]);

  await ui.button("Delete group", group).click();
  await expect(ui.dialog).toContainText("Delete 4 dead letters from payments?");
  await expect(ui.dialog).toContainText(/Cause [0-9a-f]{12}: \w/);
  await fail("payments", 0);
  await ui.confirm("Delete");
  expect(await depth(DEAD)).toBe(5);

  await send("mail", 2);
  await page.goto("#/counts/queues/mail");
  await ui.button("Purge").click();
  await expect(ui.dialog).toContainText("It holds 2 messages");
  await send("mail", 1);
  await ui.confirm("Purge");
  expect(await depth("mail")).toBe(1);
});

test("an incomplete count says so, and offers no action on a group", async ({ ui, page }) => {
  await createQueue("mail");
  await fail("mail", 1);
  const data = await semp("GET", "monitor", `/queues/${DEAD}/deadLetterLines`);
  const meta = { uncountedMsgCount: 9, warnings: ["The count is incomplete."] };
  await page.route(/deadLetterLines/, (route) => route.fulfill({ json: { data, meta } }));

  await page.goto("#/counts/dead-letters");
  await expect(ui.card("By cause")).toContainText(/The count is incomplete.*Counted so far/);
  await expect(ui.button("Retry group")).toHaveCount(0);
  await page.unrouteAll();
  await expect(ui.button("Retry group")).toHaveCount(1);
});

test("the lists show the start of each body as text, and which queues are exclusive", async ({ ui, page }) => {
  await createQueue("mail", { accessType: "exclusive" });
  await createQueue("jobs", { accessType: "non-exclusive" });
  await send("mail", 1, `<img src=x> ${"long ".repeat(400)}`);
  for (const body of ["zoë", new Uint8Array([0, 255])])
    await call("POST", "rest/v1/counts/QUEUE/mail", body, "application/octet-stream");
  const previews = [];
  page.on("request", (request) => request.url().includes("content=true") && previews.push(request));
  const awaitPoll = () => page.waitForResponse(/mail\/msgs\?(?!.*content)/);

  await page.goto("#/counts/queues");
  await expect(ui.row("mail")).toContainText("Exclusive");
  await expect(ui.row("jobs")).toContainText("Non-exclusive");
  await ui.link("mail").click();
  await expect(ui.row("", ui.card("Messages"))).toContainText([/<img src=x> long/, /zoë/, /bytes/]);
  await ui.inspect("payloads", { phone: true });
  await awaitPoll();
  await awaitPoll();
  expect(previews).toHaveLength(1);

  await page.goto("about:blank");
  await page.context().clearCookies();
  await ui.signIn("monitor");
  await page.goto("#/counts/queues/mail");
  await expect(ui.row("", ui.card("Messages"))).toHaveCount(3);
  await expect(ui.main).not.toContainText("zoë");
  expect(previews).toHaveLength(1);
});

test("the overview counts all queues that need attention, and the list filters by condition", async ({ ui, page }) => {
  await createQueue("healthy");
  for (let number = 0; number < 12; number++) {
    await createQueue(`full-${number}`, { maxMsgSpoolBytes: 1000 });
    await send(`full-${number}`, 1, "x".repeat(900));
  }
  let answer;
  const answered = new Promise((resolve) => (answer = resolve));
  await page.route(/counts.queues.*where=conditionSeverity/, (route) => answered.then(() => route.continue()));

  await page.goto("#/counts/overview");
  await expect(ui.card("Needs attention").getByLabel("Loading")).toBeVisible();
  answer();
  await ui.sees("10 of 12 are shown");
  await ui.inspect("many-need-attention", { phone: true });
  await ui.link("List 12 queues").click();
  await expect(ui.row("", ui.card("12 queues"))).toHaveCount(12);
  await ui.inspect("queues-by-condition", { phone: true });
  await ui.field("Filter by condition").selectOption("OK");
  await expect(ui.row("")).toContainText(["#DEAD_MSG_QUEUE", "healthy"]);
  await expect(ui.row("full-")).toHaveCount(0);
});

test("a full log shows only with the log, and a second replay says what leaves with the first", async ({
  ui,
  page,
}) => {
  await semp("PUT", "config", "/replayLogs/all", { ingressEnabled: true, egressEnabled: true, maxSpoolUsage: 1 });
  for (const queue of ["scans", "orders"]) await createQueue(queue);
  await send("scans", 50, "x".repeat(20_000));
  await send("orders", 3);
  await act("orders", "deleteMsgs");
  await act("orders", "startReplay");
  await expect.poll(() => depth("orders")).toBe(3);

  await page.goto("#/counts/replay");
  await ui.sees("Full: trimming the oldest");
  await page.reload();
  await ui.inspect("full-log");
  await expect(page.locator("body")).not.toContainText("Replay log filling");

  await page.goto("#/counts/queues/orders/replay");
  await ui.button(/^Preview/).click();
  await expect(ui.stat("Removed with the earlier replay")).toHaveText("3");
  await ui.inspect("second-replay", { phone: true });
});
