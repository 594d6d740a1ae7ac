import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { act, call, createQueue, depth, monitor, publish, put } from "./broker.js";
import { test } from "./console.js";
import { EARTHQUAKES } from "./earthquakes.js";

test("an operator finds a stuck queue, sees why it failed, retries and replays the last hour", async ({ ui }) => {
  const failed = EARTHQUAKES.filter((quake) => quake.tsunami);
  await ui.signIn("support");
  await ui.link("#DEAD_MSG_QUEUE", ui.card("Needs attention")).click();
  const letter = ui.row(failed[0].place, ui.card(/dead letter/));
  await expect(letter).toContainText(/earthquake-alerts.*Delivery limit.*IllegalStateException/);
  await ui.inspect("dead-letters", { phone: true });
  await letter.getByRole("button", { name: "Open message" }).click();
  await expect(ui.dialog.locator("pre").last()).toContainText('"tsunami": 1');
  await ui.inspect("message");
  await ui.confirm("Close");

  await ui.open("clients/beans");
  await ui.button("Pause", ui.row("AlertBean")).click();
  await expect.poll(async () => (await monitor("queues/earthquake-alerts")).bindCount).toBe(0);
  await ui.open("queues/earthquake-alerts/dead");
  await ui.button("Retry all").click();
  await ui.confirm("Retry");
  await ui.sees("No dead letters");
  expect(await depth("earthquake-alerts")).toBe(failed.length);

  await ui.link("Queues").click();
  await expect(ui.row("earthquake-alerts")).toContainText("No consumer");
  await ui.link("earthquake-alerts").click();
  await ui.link("Consumers").click();
  await ui.button("Resume").click();
  await expect.poll(() => depth("earthquake-alerts")).toBe(0);
  await ui.inspect("consumers");

  await ui.link("Replay").click();
  await ui.button("Last hour").click();
  await ui.button("Preview replay").click();
  const sentToQueue = await monitor("replayLogs/all/msgs?where=topic==*QUE/earthquake-alerts");
  const total = (EARTHQUAKES.length + sentToQueue.length).toLocaleString("en-US");
  await expect(ui.stat("To be replayed")).toHaveText(total);
  await ui.confirm("Start replay");
  await ui.sees(`${total} replayed · ${total} consumed`);
  await ui.sees("Complete");
  await ui.sees("Caught up");
  await ui.inspect("replay-complete");
});

test("a replay warns about messages that are not logged, and can be cancelled", async ({ ui, page }) => {
  await createQueue("late", "quakes/*/earthquake/strong");
  const record = (ingressEnabled) => put("replayLogs/all", { ingressEnabled, egressEnabled: true, maxSpoolUsage: 2 });
  await record(false);
  await call("POST", "rest/v1/default/QUEUE/late", "{}");
  await record(true);
  const { oldestSpooledTime } = await monitor("replayLogs/all");
  await expect.poll(async () => (await monitor("replayLogs/all/timeline")).msgCounts.length).toBeGreaterThan(1);

  await ui.signIn("operator", "replay");
  const bars = page.locator(".histogram");
  const { width } = await bars.boundingBox();
  await bars.dragTo(bars, { sourcePosition: { x: 1, y: 50 }, targetPosition: { x: width - 2, y: 50 } });
  await expect(page).toHaveURL(new RegExp(`from=${oldestSpooledTime}&to=\\d+`));
  expect(Date.parse(`${await ui.field("From").inputValue()}+05:30`) / 1000).toBe(oldestSpooledTime);
  await ui.field("Name").fill("late");
  await ui.field("Waiting messages").selectOption("replace");
  await ui.button("Preview replay").click();
  await ui.sees("1 message not in the log would be lost for good");
  await ui.inspect("replay-preview");
  await ui.button("Start replay").click();
  await ui.field("Discard 1 message").check();
  expect((await monitor("queues/late")).replayStartCount).toBe(0);
  await ui.confirm("Start replay");
  await ui.sees("Waiting for a consumer");
  await ui.button("Cancel replay").click();
  await ui.confirm("Stop the replay");
  await ui.sees("Replay cancelled");
  expect(await depth("late")).toBe(1);
});

test("dead letters are retried or deleted singly, by selection and by origin", async ({ ui }) => {
  await createQueue("parked");
  for (const queue of ["arrivals,eu", "other"]) await createQueue(queue, "flights/>", { deadMsgQueue: "parked" });
  for (const flight of "abcde") await publish(`flights/${flight}`, "{}");
  for (const queue of ["arrivals,eu", "other"]) await act(`queues/${queue}/deadLetterMsgs`);

  await ui.signIn("operator", "queues/arrivals,eu/dead");
  await ui.button("Retry", ui.row("flights/a")).click();
  await ui.sees("4 dead letters");
  for (const flight of "bc") await ui.row(`flights/${flight}`).getByRole("checkbox").check();
  await ui.button("Retry 2 selected").click();
  await ui.sees("2 dead letters");
  await ui.button("Delete all").click();
  await ui.confirm("Delete");
  expect([await depth("arrivals,eu"), await depth("parked")]).toEqual([3, 5]);

  await ui.open("dead-letters");
  await ui.field("Dead message queue").selectOption("parked");
  await expect(ui.row("flights/")).toHaveCount(5);
});

test("previews are bounded and exact, and downloads are complete", async ({ ui, page }) => {
  const large = "€".repeat(30_000);
  await createQueue("payloads", "payloads/>");
  await publish("payloads/json", '{"id":12345678901234567890,"text":"a,{\\"b"}');
  await publish("payloads/binary", new Uint8Array([0, 255, 65]), "application/octet-stream");
  await publish("payloads/large", large, "text/plain;charset=UTF-8");
  const [json, binary, long] = (await monitor("queues/payloads/msgs")).map(
    ({ msgId }) => `queues/payloads?message=${msgId}`,
  );

  await ui.signIn("support", json);
  expect(await page.locator("pre").textContent()).toBe('{\n  "id": 12345678901234567890,\n  "text": "a,{\\"b"\n}');
  await ui.open(binary);
  await ui.sees("0000 00 ff 41");
  await ui.open(long);
  await ui.sees("Only the first 64 kB are shown.");
  const [download] = await Promise.all([page.waitForEvent("download"), ui.button("Download").click()]);
  expect(await readFile(await download.path(), "utf8")).toBe(large);
  expect(await depth("payloads")).toBe(3);
});
