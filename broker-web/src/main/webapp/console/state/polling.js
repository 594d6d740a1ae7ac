import { useLayoutEffect, useState } from "preact/hooks";
import { ApiError } from "../api/http.js";
import { Store, useStore } from "./store.js";

const INTERVAL_MS = 2000;
const MAX_INTERVAL_MS = 30_000;
/** A slow request is repeated less often, so that an open view cannot keep the broker busy. */
const IDLE_FACTOR = 5;

const revision = new Store(0);

/** Reloads everything on screen. */
export function refresh() {
  revision.set(revision.value + 1);
}

/**
 * Loads data, and reloads it while the page is visible.
 * @template T
 * @param {() => Promise<T>} load
 * @param {unknown} identity what is being loaded; data of an earlier identity is never returned
 * @param {{once?: boolean, isPartial?: (data: T) => boolean}} options `once` stops after the first success. Partial data is reloaded without the pause for slow requests
 * @returns {Loaded<T>}
 */
export function usePolling(load, identity, { once = false, isPartial } = {}) {
  const key = JSON.stringify(identity);
  const [state, setState] = useState(/** @type {Loaded<T> & {key?: string}} */ ({}));
  const current = useStore(revision);

  useLayoutEffect(() => {
    let active = true;
    let timer = 0;
    const pollIfVisible = () => (document.hidden ? (timer = setTimeout(pollIfVisible, INTERVAL_MS)) : poll());
    async function poll() {
      const started = performance.now();
      const result = await load().then(
        (data) => ({ data, error: undefined }),
        (error) => ({ error: ApiError.from(error) }),
      );
      if (!active) return;
      setState((before) => ({ ...(before.key === key && before), ...result, key }));
      if (once && !result.error?.isOutage) return;
      const hurries = "data" in result && isPartial?.(result.data);
      const idle = hurries ? 0 : Math.min(MAX_INTERVAL_MS, IDLE_FACTOR * (performance.now() - started));
      timer = setTimeout(pollIfVisible, Math.max(INTERVAL_MS, idle));
    }
    poll();
    return () => {
      active = false;
      clearTimeout(timer);
    };
  }, [key, once || current]);

  return state.key === key ? state : {};
}
