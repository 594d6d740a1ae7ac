import { expect } from "@playwright/test";
import { call, createQueue, publish, request } from "./broker.js";
import { test } from "./console.js";

const CONSUMERS = "rest/v1/default/QUEUE/bookkeeping/consumers";

/** Receives one message. The returned function acknowledges it. */
async function receive(expected) {
  const consumer = `${CONSUMERS}/${(await (await request("POST", CONSUMERS, "{}")).json()).consumerId}`;
  const { messages } = await (await request("POST", `${consumer}/messages`, "{}")).json();
  expect(JSON.stringify(messages)).toContain(expected);
  return async () => {
    await request("POST", `${consumer}/settlements`, JSON.stringify({ accept: [messages[0].token] }));
    await request("DELETE", consumer);
  };
}

const consume = (expected) => receive(expected).then((acknowledge) => acknowledge());

test("a guided recovery waits for open work, and redoes what was consumed since a restore point", async ({
  ui,
  page,
}) => {
  await createQueue("bookkeeping", "bookkeeping");
  for (const text of ["in the backup", "lost work"]) await publish("bookkeeping", text, "text/plain");
  await consume("in the backup");
  await ui.signIn("admin", "replay/points");
  await ui.button("Create restore point").click();
  await ui.field("Name").fill("nightly");
  await ui.confirm("Create");
  await expect(ui.row("nightly")).toContainText("Covered");
  await ui.inspect("restore-points");
  const acknowledge = await receive("lost work");

  await ui.link("Recover").click();
  await ui.field("Queues").fill("bookkeeping");
  await ui.button("Show what is redone").click();
  await ui.button("Stop delivery").click();
  await ui.sees("Deliveries still open: 1");
  await acknowledge();
  await ui.sees("Step 3 of 4");
  await page.reload();
  await expect(ui.row("bookkeeping").locator("td")).toHaveText(["bookkeeping", "1", "0", "0"]);
  await ui.sees("in a redone transaction is dropped");
  await ui.inspect("recovery", { phone: true });
  await ui.field("The database has been restored").check();
  await ui.button("Redo the work").click();
  await ui.sees("there is no consumer");
  await ui.sees("At risk: A consumer of queue 'bookkeeping'");
  await ui.button("Show the message").click();
  await expect(ui.dialog).toContainText("lost work");
  await expect(ui.dialog).toContainText("This message has not failed");
  await ui.inspect("recovery-message");
  await ui.button("Skip the message", ui.dialog).click();
  await expect(ui.dialog).toContainText("The database will lack its work");
  await ui.confirm("Cancel");
  await consume("lost work");
  await ui.sees("dead-lettered while the database was broken");

  // An HTTP consumer cannot send in its transaction, so the response gets the difference here.
  await page.route("**/recoveries/*", async (route) => {
    const data = await call("GET", route.request().url().split("/reprise/")[1]);
    await route.fulfill({ json: { data: { ...data, state: "incomplete", differingTransactionCount: 1 } } });
  });
  await page.reload();
  await ui.sees("The redo differs from the original");
  await page.unrouteAll({ behavior: "wait" });
  await ui.link("Done").click();
  await ui.sees("complete");
  const dryRun = await call("PUT", "SEMP/v2/action/msgVpns/default/queues/bookkeeping/startReplay", '{"dryRun":true}');
  expect(dryRun.brokenRestorePointNames).toEqual(["nightly"]);
  expect(dryRun.summary).toContain("This breaks restore point 'nightly'");
  await ui.button("Delete", ui.row("nightly")).click();
  await ui.confirm("Delete");
  await ui.sees("No restore points");

  await ui.open("queues/bookkeeping/replay");
  await ui.field("Select by the time of").selectOption("Consumption");
  await ui.button("Last 24 hours").click();
  await ui.button("Preview replay").click();
  await expect(ui.stat("To be replayed")).toHaveText("2");
  await expect(ui.dialog).toContainText("recorded only from");
  await ui.field("Replay without the missing messages").check();
  await ui.confirm("Start replay");
  await ui.sees("2 replayed");

  await page.close();
  await call("DELETE", "SEMP/v2/config/msgVpns/default/queues/bookkeeping");
});

test("the recovery of an application's point redeploys it without further choices", async ({ ui }) => {
  await ui.signIn("admin", "replay/points");
  await ui.button("Create restore point").click();
  await ui.field("Name").fill("weekly");
  await ui.field("Application").fill("alerts");
  await ui.confirm("Create");
  await expect(ui.row("weekly")).toContainText("alerts.war");

  await ui.link("Recover").click();
  await ui.sees("The recovery restarts alerts.war");
  await ui.field("Messages per transaction").fill("50");
  await ui.button("Show what is redone").click();
  await ui.sees("alerts.war is stopped on");
  await ui.button("Stop delivery").click();
  await ui.sees("Step 3 of 4");
  await ui.sees("up to 50 messages in one transaction");
  await ui.field("The database has been restored").check();
  await ui.button("Redo the work").click();
  await ui.sees("Your tables were not checked");
  await call("DELETE", "SEMP/v2/config/msgVpns/default/restorePoints/weekly");
});
