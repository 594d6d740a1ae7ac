import { expect } from "@playwright/test";
import { call } from "./broker.js";
import { test } from "./console.js";

const VPN = "SEMP/v2/config/msgVpns/shop-erasure";
const enable = (path, more) =>
  call("PUT", `${VPN}/${path}`, JSON.stringify({ ingressEnabled: true, egressEnabled: true, ...more }));
const depth = async () => (await call("GET", "SEMP/v2/monitor/msgVpns/shop-erasure/queues/mail")).spooledMsgCount;

test("an administrator sees the counts by place, and then erases one customer's messages", async ({ ui }) => {
  await call("PUT", VPN, "{}");
  await enable("replayLogs/all", { maxSpoolUsage: 1 });
  await enable("queues/mail");
  for (const customer of ["ann", "bob"]) {
    const headers = { "Solace-User-Property-customer": customer };
    await call("POST", "rest/v1/shop-erasure/QUEUE/mail", "Hello", "text/plain", headers);
  }
  await ui.signIn("admin");
  await ui.page.goto("#/shop-erasure/retention");
  await expect(ui.card("Stored messages")).toContainText(" old, from ");

  await ui.field("Selector").fill("customer = 'ann'");
  await ui.button("Preview erasure").click();
  await expect(ui.dialog).toContainText(/erases 1 message\..*Backlog1.*Replay log1/);
  expect(await depth()).toBe(2);
  await ui.inspect("erase");
  await ui.confirm("Erase");

  await expect(ui.row("admin", ui.card("Erasures"))).toContainText("Complete");
  expect(await depth()).toBe(1);
  await ui.inspect("erasures", { phone: true });
  await ui.page.close();
  for (const path of ["/queues/mail", "/replayLogs/all", ""]) await call("DELETE", VPN + path);
});
