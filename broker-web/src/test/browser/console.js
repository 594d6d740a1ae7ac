import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, test as base } from "@playwright/test";
import { password, ROOT } from "./broker.js";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

export const PHONE = { width: 375, height: 1500 };

/** Drives the console by the names that a user sees. */
class Console {
  /** Failed requests that the test provokes. The browser logs each as an error. */
  expectedFailures = [];

  constructor(page) {
    this.page = page;
    this.dialog = page.getByRole("dialog");
    this.main = page.getByRole("main");
  }

  button = (name, scope = this.page) => scope.getByRole("button", { name, exact: true });
  link = (name, scope = this.main) => scope.getByRole("link", { name, exact: true });
  field = (name) => this.page.getByLabel(name, { exact: true });
  card = (name) => this.main.getByRole("region", { name, exact: typeof name === "string" });
  row = (hasText, scope = this.main) => scope.locator(".table tbody tr", { hasText });
  stat = (name) => this.dialog.locator(".stats > div", { hasText: name }).locator("dd");
  open = (view) => this.page.goto(`#/default/${view}`);
  sees = (text) => expect(this.page.locator("body")).toContainText(text);

  async signIn(user, view = "overview") {
    await this.open(view);
    await this.submitCredentials(user, password(user));
    await this.sees("Sign out");
  }

  async submitCredentials(user, secret) {
    await this.field("Username").fill(user);
    await this.field("Password").fill(secret);
    await this.page.keyboard.press("Enter");
  }

  async confirm(name) {
    await this.button(name, this.dialog).click();
    await this.dialog.waitFor({ state: "detached" });
  }

  /**
   * Checks accessibility and width, with `phone` also at a phone's width. With SCREENSHOTS set to a directory, it saves
   * pictures there.
   */
  async inspect(name, { phone = false } = {}) {
    const { page } = this;
    await page.waitForFunction(() => !document.querySelector(".loading"));
    if (process.env.SCREENSHOTS) await this.#savePictures(`${process.env.SCREENSHOTS}/${name}`);
    if (phone) await this.#onPhone(() => this.#expectNothingCutOff(name));
    const violations = await this.#findViolations();
    const serious = violations.filter(({ impact }) => ["serious", "critical"].includes(impact));
    expect
      .soft(
        serious.map(({ id, nodes }) => `${id}: ${nodes[0].html}`),
        name,
      )
      .toEqual([]);
    expect
      .soft(await page.evaluate(() => document.documentElement.scrollWidth), name)
      .toBeLessThanOrEqual(page.viewportSize().width);
  }

  /** Loading axe takes longer than a check, so each document loads it once. */
  async #findViolations() {
    if (await this.page.evaluate(() => !window.axe)) await this.page.evaluate(AXE);
    return this.page.evaluate(
      async () => (await window.axe.run({ resultTypes: ["violations"], preload: false })).violations,
    );
  }

  async #onPhone(action) {
    const size = this.page.viewportSize();
    await this.page.setViewportSize(PHONE);
    await action();
    await this.page.setViewportSize(size);
  }

  #expectNothingCutOff(name) {
    const tooWide = (elements) =>
      elements.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.tagName);
    return expect.poll(() => this.page.locator("html, dialog, .table").evaluateAll(tooWide), name).toEqual([]);
  }

  async #savePictures(prefix) {
    const { page } = this;
    const save = (suffix) => page.screenshot({ path: `${prefix}${suffix}.png`, caret: "initial" });
    await save("");
    if (page.viewportSize().width === PHONE.width) return;
    await page.emulateMedia({ colorScheme: "dark" });
    await expect(page.locator("html")).toHaveCSS("color-scheme", "dark");
    await save("-dark");
    await page.emulateMedia({ colorScheme: "light" });
    await this.#onPhone(() => save("-phone"));
  }
}

/** Every test fails on a console error, an uncaught exception or a request to another server. */
export const test = base.extend({
  ui: async ({ page }, use) => {
    const ui = new Console(page);
    const problems = [];
    page.on("pageerror", (error) => problems.push(error.stack));
    page.on("console", (entry) => entry.type() === "error" && problems.push(`${entry.text()} ${entry.location().url}`));
    page.on(
      "request",
      (request) => /^http/.test(request.url()) && !request.url().startsWith(ROOT) && problems.push(request.url()),
    );
    await use(ui);
    const isExpected = (problem) =>
      problem.startsWith("Failed to load resource") && ui.expectedFailures.some((part) => problem.includes(part));
    expect(problems.filter((problem) => !isExpected(problem))).toEqual([]);
  },
});
