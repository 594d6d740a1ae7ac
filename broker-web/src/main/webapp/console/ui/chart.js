import { h } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import { useStore } from "../state/store.js";
import { theme } from "../state/theme.js";
import { NONE, number, timeOfDay } from "./format.js";

const MIN_SPAN_SECONDS = 30;
const COMPACT = new Intl.NumberFormat(undefined, { notation: "compact" });

/**
 * A line chart over time. The legend shows the latest values, or those under the pointer.
 * @param {{times: number[], series: Record<string, (number | null)[]>, height?: number}} props
 */
export function Chart({ times, series, height = 170 }) {
  const ref = useRef(/** @type {HTMLDivElement | null} */ (null));
  const plot = useRef(/** @type {uPlot | null} */ (null));
  useLayoutEffect(() => {
    const element = /** @type {HTMLDivElement} */ (ref.current);
    const chart = new uPlot(options(element, height, Object.keys(series)), [times, ...Object.values(series)], element);
    const resizing = new ResizeObserver(() =>
      requestAnimationFrame(() => chart.setSize({ width: element.clientWidth, height })),
    );
    resizing.observe(element);
    plot.current = chart;
    return () => {
      resizing.disconnect();
      chart.destroy();
    };
  }, [useStore(theme)]);
  useLayoutEffect(() => plot.current?.setData([times, ...Object.values(series)]), [times]);
  return h("div", { class: "chart", ref });
}

/**
 * @param {HTMLElement} element
 * @param {number} height
 * @param {string[]} labels
 * @returns {uPlot.Options}
 */
function options(element, height, labels) {
  const style = getComputedStyle(element);
  /** @param {string} name */
  const colour = (name) => style.getPropertyValue(`--${name}`).trim();
  const axis = { stroke: colour("muted"), font: `11px ${style.fontFamily}`, ticks: { show: false } };
  /** @type {uPlot.Series[]} */
  const lines = labels.map((label, index) => ({
    label,
    stroke: colour(`series-${index}`),
    fill: `${colour(`series-${index}`)}14`,
    width: 2,
    points: { show: false },
    value: (chart, _value, line, at) => {
      const value = chart.data[line].at(at ?? -1);
      return typeof value === "number" ? number(value) : NONE;
    },
  }));
  return {
    width: element.clientWidth,
    height,
    cursor: { y: false, drag: { x: false } },
    scales: {
      x: {
        range: ({ data: [times] }) => [
          Math.min(times[0], times[times.length - 1] - MIN_SPAN_SECONDS),
          times[times.length - 1],
        ],
      },
      y: { range: (_chart, _min, max) => [0, Math.max(4, max * 1.15)] },
    },
    axes: [
      { ...axis, size: 26, space: 90, grid: { show: false }, values: (_chart, ticks) => ticks.map(timeOfDay) },
      {
        ...axis,
        size: 42,
        grid: { stroke: colour("border"), width: 1 },
        values: (_chart, ticks) => ticks.map(COMPACT.format),
      },
    ],
    series: [{}, ...lines],
  };
}
