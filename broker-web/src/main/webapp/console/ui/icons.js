import { h } from "preact";

const CIRCLE = "M12 3a9 9 0 1 0 0 18a9 9 0 0 0 0-18z";
const PATHS = {
  chart: "M3 13h4l3-8 4 14 3-6h4",
  queue: "M4 5h16v4H4zM4 14h16M4 19h16",
  topic: "M3 12h7l5-6h6M10 12l5 6h6",
  warning: "M12 4l9 16H3zM12 10v4M12 17v.1",
  replay: "M4 4v5h5M4.500 9A8 8 0 1 1 4.500 15M12 8v4l3 2",
  layers: "M12 4l9 5-9 5-9-5zM3 15l9 5 9-5",
  plug: "M9 3v5M15 3v5M6 8h12v3a6 6 0 0 1-12 0zM12 17v4",
  send: "M21 3L3 10l8 3 3 8zM21 3L11 13",
  file: "M6 3h8l5 5v13H6zM10 13h5M10 17h5",
  lock: "M5 11h14v9H5zM8 11V8a4 4 0 0 1 8 0v3",
  outbound: "M10 5H4v15h15v-6M14 4h6v6M20 4l-9 9",
  exchange: "M4 8h16l-4-4M20 16H4l4 4",
  grid: "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z",
  servers: "M4 4h16v6H4zM4 14h16v6H4zM8 7h.1M8 17h.1",
  tray: "M3 14l3-9h12l3 9v5H3zM3 14h5l1 2h6l1-2h5",
  check: `${CIRCLE}M8 12l3 3 5-6`,
  contrast: `${CIRCLE}M12 3v18M12 9h8M12 15h8`,
  search: "M10.500 4a6.500 6.500 0 1 0 0 13a6.500 6.500 0 0 0 0-13zM15.500 15.500L21 21",
  menu: "M4 6h16M4 12h16M4 18h16",
  close: "M6 6l12 12M18 6L6 18",
};

/** @typedef {keyof typeof PATHS} IconName */

/** @param {IconName} name */
export const icon = (name) =>
  h("svg", { class: "icon", viewBox: "0 0 24 24", "aria-hidden": true }, h("path", { d: PATHS[name] }));
