import { useLayoutEffect, useState } from "preact/hooks";

/**
 * A value shared between components.
 * @template T
 */
export class Store extends EventTarget {
  /** @param {T} value */
  constructor(value) {
    super();
    this.value = value;
  }

  /** @param {T} value */
  set(value) {
    this.value = value;
    this.dispatchEvent(new Event("change"));
  }
}

/**
 * Returns the store's value and renders the component again when it changes.
 * @template T
 * @param {Store<T>} store
 */
export function useStore(store) {
  const [, setValue] = useState(store.value);
  useLayoutEffect(() => {
    const update = () => setValue(store.value);
    store.addEventListener("change", update);
    update();
    return () => store.removeEventListener("change", update);
  }, [store]);
  return store.value;
}
