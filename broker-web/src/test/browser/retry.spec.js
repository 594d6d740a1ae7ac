import { expect } from "@playwright/test";
import { act, call, createQueue, depth, monitor, publish } from "./broker.js";
import { test } from "./console.js";

test("an opened dead letter is retried, or edited and retried", async ({ ui }) => {
  await createQueue("misprints");
  await createQueue("labels", "labels/>", { deadMsgQueue: "misprints" });
  for (const label of ["tea", "1,jiuce\r\n2,tea"]) await publish("labels/eu", label, "text/plain");
  await act("queues/labels/deadLetterMsgs");
  const open = ui.button(/Open message/);

  await ui.signIn("admin", "queues/labels/dead");
  await open.first().click();
  await ui.confirm("Retry");
  await expect(open).toHaveCount(1);
  await open.click();
  await ui.button("Edit and retry").click();
  await expect(ui.field("Payload")).toHaveValue("1,jiuce\n2,tea");
  await ui.field("Payload").fill("1,juice\n2,tea");
  await ui.inspect("edit-and-retry", { phone: true });
  await ui.confirm("Retry");

  await ui.sees("Replaced message");
  const waiting = await monitor("queues/labels/msgs?content=true");
  expect(waiting.map((message) => message.payloadPreview)).toEqual(["tea", "1,juice\r\n2,tea"]);
  expect(await depth("misprints")).toBe(0);
  await ui.page.close();
  for (const queue of ["labels", "misprints"]) await call("DELETE", `SEMP/v2/config/msgVpns/default/queues/${queue}`);
});
