import { expect } from "@playwright/test";
import { call, createQueue, depth, monitor } from "./broker.js";
import { test } from "./console.js";

const NAMES = ["ann", "ann", "ann", "bob", "bob", "cy", "dee", "eve", "fay", "gus", "hal"];

const configure = (method, queue, settings) =>
  call(method, `SEMP/v2/config/msgVpns/default/queues/${queue}`, settings && JSON.stringify(settings));

test.beforeEach(() => createQueue("tariffs-dead"));

test.afterEach(async ({ page }) => {
  await page.close();
  await configure("PATCH", "tariffs", { deadMsgQueue: "#DEAD_MSG_QUEUE" });
  await configure("DELETE", "tariffs-dead");
});

test("a line is one row above its texts, and each level can be deleted", async ({ ui }) => {
  await configure("PATCH", "tariffs", { deadMsgQueue: "tariffs-dead" });
  for (const name of [...NAMES, "zero"]) await call("POST", "rest/v1/default/QUEUE/tariffs", name, "text/plain");
  await expect.poll(() => depth("tariffs-dead"), { timeout: 120_000 }).toBe(12);
  await ui.signIn("admin", "queues/tariffs/dead");
  const causes = ui.card("By cause");

  await expect(ui.row("", causes)).toContainText([
    /11.*IllegalStateExceptionat TariffBean.*8 texts/,
    /3.*customer ann/,
    /2.*customer bob/,
    /3.*3 other texts/,
    /1.*ArithmeticException/,
  ]);
  await ui.inspect("line-and-texts", { phone: true });
  await ui.button("Delete text", ui.row("customer bob", causes)).click();
  await expect(ui.dialog).toContainText("Delete 2 dead letters from tariffs?");
  await ui.confirm("Delete");

  await ui.button("Delete group", ui.row("7 texts", causes)).click();
  await expect(ui.dialog).toContainText(/Delete 9 dead letters.*customer ann.*2 other texts/);
  await ui.inspect("delete-line", { phone: true });
  await ui.confirm("Delete");
  expect(await monitor("queues/tariffs-dead/msgs")).toMatchObject([
    { lastRootCauseClass: "java.lang.ArithmeticException" },
  ]);
});

test("a plan names the consumer of a queue that it prunes", async ({ ui }) => {
  await ui.signIn("admin", "definitions");
  await ui.field("Document").fill('{"definitionsVersion":1,"msgVpns":[{"msgVpnName":"default"}]}');
  await expect(ui.field("If an object exists with other settings")).toHaveValue("merge");
  await ui.field("Delete omitted objects").check();
  await ui.field("Even if they contain messages").check();
  await ui.button("Show plan").click();

  await expect(ui.row("BookingBean", ui.dialog)).toContainText(/bookings.*Unbinds 1 consumer/);
  await expect(ui.row("tariffs-dead", ui.dialog)).toContainText("No message and no consumer");
  await ui.inspect("prune-plan", { phone: true });
});
