import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { call, monitor } from "./broker.js";
import { test } from "./console.js";

test("a queue is created, edited and deleted, also by keyboard", async ({ ui, page }) => {
  // A refresh may still be under way when the queue is deleted.
  ui.expectedFailures.push("queues/orders%2Feu");
  await ui.signIn("admin", "queues");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(ui.field("Name")).toBeFocused();
  await ui.inspect("new-queue");
  await page.keyboard.type("orders/eu\n");
  await expect(ui.button("New queue")).toBeFocused();

  await ui.link("orders/eu").click();
  await ui.button("Edit").click();
  await page.getByText("More settings").click();
  await ui.field("Prefetch (messages)").fill("many");
  await ui.button("Save").click();
  await expect(ui.dialog.getByRole("alert")).toContainText("prefetch");
  await ui.field("Prefetch (messages)").fill("7");
  await ui.confirm("Save");
  expect(await monitor("queues/orders%2Feu")).toMatchObject({ prefetch: 7, ingressEnabled: true });

  await ui.link("Subscriptions").click();
  await ui.button("New subscription").click();
  await ui.field("Topic filter").fill("..");
  await ui.confirm("Create");
  await ui.button("Delete", ui.row("..")).click();
  await ui.button("Delete subscription").click();
  await ui.sees("A browser cannot address");
  await page.keyboard.press("Escape");

  await ui.button("Delete").first().press("Enter");
  await expect(ui.button("Close")).toBeFocused();
  await ui.confirm("Delete queue");
  expect(await monitor("queues?search=orders/eu")).toEqual([]);
});

test("imported queues are paged, searched and sorted in their own VPN", async ({ ui, page }) => {
  const queues = Array.from({ length: 30 }, (_, index) => ({ queueName: `q${index + 10}`, ingressEnabled: true }));
  const replayLogs = [{ replayLogName: "log", ingressEnabled: true, maxSpoolUsage: 1 }];
  await ui.signIn("admin", "definitions");
  const text = `\uFEFF${JSON.stringify({ definitionsVersion: 1, msgVpns: [{ msgVpnName: "shop", queues, replayLogs }] })}`;
  const choose = (encoding, content) =>
    ui.field("File").setInputFiles({
      name: `${encoding}.json`,
      mimeType: "application/json",
      buffer: Buffer.from(content, encoding),
    });
  await choose("latin1", "é");
  await ui.sees("latin1.json is neither UTF-8 nor UTF-16.");
  await choose("utf16le", text);
  await expect(ui.field("Document")).not.toBeEmpty();
  await ui.button("Show plan").click();
  await expect(ui.dialog).toContainText("q39");
  await ui.inspect("plan");
  await ui.confirm("Apply");
  await call("POST", "rest/v1/shop/QUEUE/q38", "{}");

  await ui.field("VPN").selectOption("shop");
  await expect(ui.field("Document")).toBeEmpty();
  const [download] = await Promise.all([page.waitForEvent("download"), ui.button("Export this VPN").click()]);
  expect(JSON.parse(await readFile(await download.path(), "utf8")).msgVpns[0].queues).toHaveLength(31);

  await ui.link("Queues", page).click();
  await ui.button("Next").click();
  await expect(ui.row("")).toHaveCount(6);
  await ui.button("Messages").click();
  await ui.field("Search by name").fill("Q3");
  await ui.sees("10 queues");
  await page.reload();
  await expect(ui.row("")).toHaveCount(10);
  await expect(ui.row("").first()).toContainText("q38");

  await ui.link("Replay", page).click();
  await ui.button("Trim").click();
  await ui.field("Remove messages older than").fill(new Date(Date.now() + 86_400_000).toISOString().slice(0, 16));
  await ui.button("Trim", ui.dialog).click();
  await ui.sees("This trims 1 message.");
  await ui.field("Remove this data").check();
  await ui.confirm("Trim");
  await ui.sees("The replay log is empty");
});

test("an ACL exception is added and removed", async ({ ui }) => {
  await ui.signIn("admin", "access/default");
  await ui.button("New publish exception").click();
  await ui.field("Topic filter").fill("secret/>");
  await ui.confirm("Create");
  await ui.button("Delete", ui.row("secret/>")).click();
  await ui.confirm("Delete publish exception");
  expect(await monitor("aclProfiles/default/publishTopicExceptions")).toEqual([]);
});
