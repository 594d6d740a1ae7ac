import { Fragment, h } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { ApiError } from "../api/http.js";
import { refresh } from "../state/polling.js";
import { route } from "../state/route.js";
import { Store, useStore } from "../state/store.js";
import { button, Form, isRepeatedClick } from "./controls.js";
import { icon } from "./icons.js";
import { notice } from "./layout.js";

const TOAST_MS = 6000;

const dialog = new Store(/** @type {Children} */ (null));
const toast = new Store(/** @type {{tone: Tone, text: string} | null} */ (null));

/** @param {Children} content */
export const openDialog = (content) => dialog.set(content);
export const closeDialog = () => dialog.set(null);

/** Shows the open dialog, and the result of the last action. Errors and warnings stay until they are dismissed. */
export function Overlays() {
  const message = useStore(toast);
  const dismiss = () => toast.set(null);
  useLayoutEffect(() => closeDialog, [useStore(route).path]);
  useEffect(() => dismiss, []);
  useEffect(() => {
    const timer = message?.tone === "good" ? setTimeout(dismiss, TOAST_MS) : 0;
    return () => clearTimeout(timer);
  }, [message]);
  const close = button(icon("close"), dismiss, { class: "quiet", "aria-label": "Dismiss" });
  return h(
    Fragment,
    null,
    useStore(dialog),
    h("div", { class: "toast", role: "status" }, message && notice(message.tone, message.text, close)),
  );
}

/**
 * A modal dialog. The focus starts on its Close button or a text field, never on an action.
 * @param {{title: string, wide?: boolean, onClose?: () => void, children?: Children}} props
 */
export function Dialog({ title, wide, onClose = closeDialog, children }) {
  const ref = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => {
    const opener = document.activeElement;
    ref.current?.showModal();
    return () => queueMicrotask(() => opener instanceof HTMLElement && opener.focus());
  }, []);
  const close = button(icon("close"), onClose, { class: "quiet", "aria-label": "Close" });
  return h(
    "dialog",
    { ref, class: wide ? "wide" : "", "aria-label": title, onCancel: onClose },
    h("div", { class: "heading" }, h("h2", null, title), close),
    children,
  );
}

/** @typedef {{submit: string, danger?: boolean, run: (values: Row) => Promise<string | {warning: string} | void>}} Change `run` returns the text to report, or nothing to keep the dialog open */

/** @param {Change & {children?: Children}} props */
export function DialogForm({ submit, danger, run, children }) {
  /** @param {Row} values */
  async function onSubmit(values) {
    const own = dialog.value;
    try {
      const result = await run(values).finally(refresh);
      if (!result) return;
      toast.set(
        typeof result === "string" ? { tone: "good", text: result } : { tone: "warning", text: result.warning },
      );
      if (dialog.value === own) closeDialog();
    } catch (failure) {
      if (dialog.value === own) throw failure;
      report(failure);
    }
  }
  return h(Form, { submit, danger, onSubmit, secondary: button("Cancel", closeDialog) }, children);
}

/**
 * Asks before making a change.
 * @param {Change & {title: string, body: Children, wide?: boolean}} question
 */
export function confirmChange({ title, body, wide, ...change }) {
  openDialog(h(Dialog, { title, wide }, h(DialogForm, change, body)));
}

/**
 * Runs an action that needs no confirmation, and reports its result.
 * @param {() => Promise<string | void>} run
 */
export const perform = (run) =>
  run()
    .then((text) => text && toast.set({ tone: "good", text }), report)
    .finally(refresh);

/**
 * A button that {@link perform}s its action once, however often it is pressed meanwhile.
 * @type {(label: string, run: () => Promise<string | void>, attributes?: Row) => Children}
 */
export const actionButton = (label, run, attributes) => h(ActionButton, { label, run, attributes });

/** @param {{label: string, run: () => Promise<string | void>, attributes?: Row}} props */
function ActionButton({ label, run, attributes }) {
  const busy = useRef(false);
  /** @param {MouseEvent} event */
  async function onClick(event) {
    if (busy.current || isRepeatedClick(event)) return;
    busy.current = true;
    await perform(run);
    busy.current = false;
  }
  return h("button", { type: "button", onClick, ...attributes }, label);
}

/** @param {unknown} failure */
function report(failure) {
  toast.set({ tone: "bad", text: ApiError.from(failure).message });
}
