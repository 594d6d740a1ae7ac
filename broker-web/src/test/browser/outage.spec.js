import { expect } from "@playwright/test";
import { call, monitor } from "./broker.js";
import { test } from "./console.js";

test("a paused bean leaves the server ready, and its queue offers to resume it", async ({ ui }) => {
  await call("POST", "rest/v1/default/QUEUE/exports", "outage", "text/plain");

  await ui.signIn("operator");
  await expect(ui.row("exports", ui.card("Needs attention"))).toContainText("Consumer paused");
  await expect(ui.card("Health")).toContainText("paused");
  await ui.sees("Server ready");
  await ui.open("queues/exports");
  const banner = ui.main.locator(".notice", { hasText: "has been paused" });
  await expect(banner.getByRole("button")).toHaveText(["Resume"]);
  await ui.inspect("bean-paused");
  await ui.button("Resume", banner).click();
  await expect.poll(() => monitor("queues/exports")).toMatchObject({ condition: "ok", spooledMsgCount: 0 });
});
