import { writeFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { call, createQueue, depth, monitor, remove, request, send } from "./broker.js";
import { test } from "./console.js";

const VPN = "SEMP/v2/config/msgVpns/depot";
const definitions = (...queues) =>
  JSON.stringify({ definitionsVersion: 2, msgVpns: [{ msgVpnName: "depot", queues }] });
const importDepot = (...queues) =>
  call("PUT", `${VPN}/definitions?prune=true&pruneMessages=true&onConflict=merge`, definitions(...queues));
const crates = () => call("GET", "SEMP/v2/monitor/msgVpns/depot/queues?where=queueName==crates");

test.describe("in a closed VPN", () => {
  test.beforeEach(async () => {
    await call("PUT", VPN, '{"enabled": true, "closed": true}');
    await importDepot({ queueName: "crates" });
  });

  test.afterEach(async ({ ui }) => {
    await ui.page.close();
    await importDepot();
    await call("DELETE", VPN);
  });

  test("a file that is chosen again is read again", async ({ ui }, info) => {
    const file = info.outputPath("depot.json");
    await ui.signIn("admin", "definitions");
    for (const queueName of ["before", "after"]) {
      await writeFile(file, definitions({ queueName }));
      await ui.field("File").setInputFiles(file);
      await expect(ui.field("Document")).toHaveValue(definitions({ queueName }));
      // A browser reports no change if the field still has the same file.
      await expect(ui.field("File")).toHaveValue("");
    }
  });

  test("a plan asks again if its losses have grown, and a running sender cannot keep it asking", async ({ ui }) => {
    ui.expectedFailures.push("config/definitions");
    await ui.signIn("admin", "definitions");
    await ui.field("Document").fill(definitions());
    await ui.field("Delete omitted objects").check();
    await ui.field("Even if they contain messages").check();
    await ui.button("Show plan").click();
    await ui.sees("No message and no consumer");
    await send("crates", "tea", {}, "depot");
    await ui.button("Apply").dblclick();
    await ui.sees("Nothing was changed, because the losses have grown");
    await ui.sees("Deletes 1 message");
    expect(await crates()).toMatchObject([{ totalMsgCount: 1 }]);

    await send("crates", "juice", {}, "depot");
    await ui.confirm("Apply");
    expect(await crates()).toEqual([]);
  });

  test("a plan that is out of date says to show it again", async ({ ui }) => {
    ui.expectedFailures.push("config/definitions");
    await ui.signIn("admin", "definitions");
    await ui.field("Document").fill(definitions({ queueName: "boxes" }));
    await ui.button("Show plan").click();
    await ui.sees("Apply this plan?");
    await call("PATCH", `${VPN}/queues/crates`, '{"maxRedelivery": 9}');
    await ui.button("Apply").click();
    await ui.sees("Show the plan again");
  });

  test("the pages say that it is closed, and that a deleted client username is shut out", async ({ ui, page }) => {
    await call("PUT", `${VPN}/clientUsernames/driver`, '{"enabled": true}');
    await ui.signIn("admin", "vpns");
    await expect(ui.row("depot")).toContainText("Closed");
    await page.goto("#/depot/overview");
    await expect(ui.main).toContainText("Closed");
    await page.goto("#/depot/access");
    await ui.sees("This VPN is closed");
    await ui.button("Delete", ui.row("driver")).click();
    await expect(ui.dialog).toContainText("shut out");
    await ui.inspect("closed-vpn");
  });
});

test("the deletion of a queue asks again if messages have arrived", async ({ ui }) => {
  ui.expectedFailures.push("queues/parcels");
  await createQueue("parcels");
  await ui.signIn("admin", "queues/parcels");
  await ui.button("Delete").click();
  await ui.sees("Delete queue parcels?");
  await send("parcels", "tea");
  await ui.button("Delete queue").click();
  await ui.sees("This deletes 1 message.");
  expect(await depth("parcels")).toBe(1);
  await ui.confirm("Delete queue");
  expect(await monitor("queues?where=queueName==parcels")).toEqual([]);
});

test.describe("saving a queue", () => {
  test.beforeEach(async ({ ui }) => {
    await createQueue("pallets");
    await ui.signIn("admin", "queues/pallets");
    await ui.button("Edit").click();
  });

  test.afterEach(async ({ ui }) => {
    await ui.page.close();
    await remove("queues/pallets");
  });

  test("reports a missing network or right, with times in the browser's zone", async ({ ui, page }) => {
    ui.expectedFailures.push("SEMP/v2/config");
    let answer = (route) => route.abort();
    await page.route("**/SEMP/v2/config/**", (route) => answer(route));
    await ui.button("Save").click();
    await expect(ui.dialog.getByRole("alert")).toHaveText("The server does not respond.");
    await expect(ui.field("Remove this data")).toHaveCount(0);

    const description = "Denied since 2026-03-01T10:00:00.250Z for '2026-03-01T10:00:00Z'";
    answer = (route) => route.fulfill({ status: 403, json: { meta: { error: { description } } } });
    await ui.button("Save").click();
    await expect(ui.dialog.getByRole("alert")).toHaveText(/^Denied since .*15:30:00.250 for '2026-03-01T10:00:00Z'$/);
    await expect(ui.field("Remove this data")).toHaveCount(0);
  });

  test("shows a wrong field under the closed More settings", async ({ ui, page }) => {
    const field = ui.field("Partition count");
    await page.getByText("More settings").click();
    await field.fill("-1");
    await page.getByText("More settings").click();
    await ui.button("Save").click();
    await expect(field).toBeFocused();
  });
});

test("a divert is created, listed and deleted", async ({ ui }) => {
  await ui.signIn("admin", "diverts");
  await ui.button("New divert").click();
  await ui.field("Name").fill("audit");
  await ui.field("Source topic").fill("payments/eu");
  await ui.field("Target topic").fill("audit/payments");
  await ui.confirm("Create");
  await expect(ui.row("audit")).toContainText(/Enabled.*payments\/eu.*audit\/payments/);
  await ui.inspect("diverts", { phone: true });
  await ui.button("Delete", ui.row("audit")).click();
  await ui.confirm("Delete divert");
  expect(await monitor("diverts")).toEqual([]);
});

test("a subject's history shows when each message was published", async ({ ui }) => {
  await request("POST", "rest/produce?subject=/depot/count&closure=mine", "7");
  const [{ spooledTime }] = await monitor("snapshots?where=subject==/depot/count");
  await ui.signIn("admin", `snapshots/${encodeURIComponent("/depot/count")}`);
  const shown = await ui.main.locator(".feed time").first().getAttribute("datetime");
  expect(Math.floor(Date.parse(shown) / 1000)).toBe(spooledTime);
  await ui.page.close();
  await request("DELETE", "rest/snapshot?subject=/depot/count");
});
