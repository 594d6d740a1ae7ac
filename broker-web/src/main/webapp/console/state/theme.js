import { Store } from "./store.js";

const STORAGE_KEY = "reprise.theme";
const prefersDark = matchMedia("(prefers-color-scheme: dark)");

/** "light" or "dark": the user's choice, or else the system's. */
export const theme = new Store("light");

function apply() {
  const name = localStorage.getItem(STORAGE_KEY) ?? (prefersDark.matches ? "dark" : "light");
  document.documentElement.dataset.theme = name;
  theme.set(name);
}

export function toggleTheme() {
  localStorage.setItem(STORAGE_KEY, theme.value === "dark" ? "light" : "dark");
  apply();
}

prefersDark.addEventListener("change", apply);
apply();
