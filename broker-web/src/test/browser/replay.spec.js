import { expect } from "@playwright/test";
import { call, send } from "./broker.js";
import { test } from "./console.js";

const semp = (method, api, path, body) =>
  call(method, `SEMP/v2/${api}/msgVpns/rebuild${path}`, body && JSON.stringify(body));
const act = (action, body = {}) => semp("PUT", "action", `/queues/totals/${action}`, body);
const publish = (topic, text = "x") => call("POST", `rest/v1/rebuild/TOPIC/${topic}`, text, "text/plain");

test.beforeEach(async ({ ui }) => {
  await semp("PUT", "config", "", {});
  await semp("PUT", "config", "/replayLogs/all", {});
  await semp("PUT", "config", "/queues/totals", {});
  await ui.signIn("admin");
});

test.afterEach(async ({ page }) => {
  await page.close();
  for (const { restorePointName } of await semp("GET", "monitor", "/restorePoints"))
    await semp("DELETE", "config", `/restorePoints/${restorePointName}`);
  for (const path of ["/queues/totals", "/replayLogs/all", ""]) await semp("DELETE", "config", path);
});

test("a discard takes only what its preview counted, and the card counts it", async ({ ui, page }) => {
  ui.expectedFailures.push("startReplay");
  for (const topic of ["kept", "dropped"]) {
    await semp("PUT", "config", `/queues/totals/subscriptions/${topic}`, {});
    await publish(topic);
  }
  await semp("DELETE", "config", "/queues/totals/subscriptions/dropped");
  await page.goto("#/rebuild/queues/totals/replay");
  await ui.field("Waiting messages").selectOption("replace");
  await ui.button("Preview replay").click();
  await ui.field("Discard 1 message").check();

  await semp("DELETE", "config", "/queues/totals/subscriptions/kept");
  await ui.button("Start replay").click();
  await expect(ui.dialog).toContainText("Preview the replay again");

  await ui.confirm("Cancel");
  await ui.button("Preview replay").click();
  await ui.field("Discard 2 messages").check();
  await ui.confirm("Start replay");
  await ui.sees("2 of the earlier backlog discarded");
});

test("a replay keeps the waiting messages, and has caught up when they have left", async ({ ui, page }) => {
  await send("totals", "tea", {}, "rebuild");
  await page.goto("#/rebuild/queues/totals/replay");
  await ui.field("Only messages that match").fill("customer = 42");
  await ui.button("Preview replay").click();
  await expect(ui.stat("Kept")).toHaveText("1");
  await ui.confirm("Start replay");
  await ui.sees("Catching up");

  await act("deleteMsgs");
  await ui.sees("Caught up, 1 not consumed");
});

test("a failed replay names the message that is too large", async ({ ui, page }) => {
  await send("totals", "x".repeat(2000), {}, "rebuild");
  await semp("PATCH", "config", "/queues/totals", { maxMsgSize: 1000 });
  await act("startReplay");

  await page.goto("#/rebuild/queues/totals/replay");

  await expect(ui.card("Replay to totals")).toContainText("maxMsgSize is 1000");
});

test("a start before the log was created says what the replay lacks", async ({ ui, page }) => {
  await page.goto("#/rebuild/queues/totals/replay");
  await ui.button("Last hour").click();
  await ui.button("Preview replay").click();

  await expect(ui.dialog).toContainText("lacks what was published before then");
});

test("the logged messages are limited to a topic", async ({ ui, page }) => {
  for (const topic of ["tea", "coffee"]) await publish(topic);
  await page.goto("#/rebuild/replay/messages");
  await ui.field("Topic filter").fill("tea");
  await ui.button("Show range").click();

  await expect(page).toHaveURL(/topic=tea/);
  await expect(ui.row("", ui.card("Newest first"))).toHaveText([/tea/]);
});

for (const action of ["Trim", "Delete"]) {
  test(`${action} names the restore points that it breaks`, async ({ ui, page }) => {
    await semp("POST", "config", "/restorePoints", { restorePointName: "nightly", queueNames: ["totals"] });
    await send("totals", "tea", {}, "rebuild");
    await page.goto("#/rebuild/replay");

    await ui.button(action).click();
    if (action === "Trim") {
      await ui.field("Remove messages older than").fill(new Date(Date.now() + 86_400_000).toISOString().slice(0, 16));
      await ui.button("Trim", ui.dialog).click();
    }

    await expect(ui.dialog).toContainText("This breaks restore point 'nightly'.");
  });
}
