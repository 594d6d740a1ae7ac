import { expect } from "@playwright/test";
import { test } from "./console.js";

test("signs in under a path prefix, stays signed in, and gets a live stream", async ({ ui, page }) => {
  await ui.signIn("client");
  await page.reload();
  await ui.field("Topic filter").fill("proxied/>");
  await ui.button("Subscribe").click();
  await ui.sees("Live");
  await ui.field("Destination").fill("proxied/console");
  await ui.field("Payload").fill(page.url());
  await ui.button("Publish").click();

  await expect(page.getByRole("listitem").filter({ hasText: page.url() })).toBeVisible();
});
