import { h } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { ApiError } from "../api/http.js";
import { route, setQuery } from "../state/route.js";
import { notice, toolbar } from "./layout.js";

const SEARCH_DELAY_MS = 200;

/** @type {(label: Children, onClick: () => unknown, attributes?: Row) => Children} */
export const button = (label, onClick, attributes) => h("button", { type: "button", onClick, ...attributes }, label);

/** @type {(label: string, href: string) => Children} */
export const linkButton = (label, href) => h("a", { class: "button", href }, label);

/**
 * The second click of a double click can hit the next row, or answer the next question.
 * @param {MouseEvent} event
 */
export const isRepeatedClick = (event) => event.detail > 1;

/** @param {Event} event */
export const valueOf = (event) => /** @type {HTMLInputElement} */ (event.currentTarget).value;

/**
 * A labelled input. `options` maps values to labels and makes it a select; `rows` makes it a text area.
 * @param {{label: string, help?: string, options?: Record<string, string>} & Row} props
 */
export function Field({ label, help, options, ...attributes }) {
  const id = useId();
  // Browsers ignore the autofocus attribute on elements that are added later.
  useLayoutEffect(() => {
    if (attributes.autofocus) document.getElementById(id)?.focus();
  }, []);
  const tag = options ? "select" : attributes.rows ? "textarea" : "input";
  const choices = options && Object.entries(options).map(([value, text]) => h("option", { value }, text));
  /** @type {Row} */
  const control = {
    id,
    "aria-describedby": help && `${id}-help`,
    autocomplete: "off",
    spellcheck: false,
    ...attributes,
  };
  return h(
    "div",
    { class: attributes.type === "checkbox" ? "field checkbox" : "field" },
    h("label", { for: id }, label),
    h(tag, control, choices),
    help && h("p", { class: "hint", id: `${id}-help` }, help),
  );
}

/**
 * A form that submits once at a time and shows the server's error.
 * @param {{submit: string, onSubmit: (values: Row) => unknown, danger?: boolean, secondary?: Children, children?: Children}} props
 */
export function Form({ submit, onSubmit, danger, secondary, children }) {
  const [{ busy, error }, setState] = useState({ busy: false, error: "" });
  /** @param {Event} event */
  async function handle(event) {
    event.preventDefault();
    if (busy) return;
    setState({ busy: true, error: "" });
    try {
      await onSubmit(Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget))));
      setState({ busy: false, error: "" });
    } catch (failure) {
      setState({ busy: false, error: ApiError.from(failure).message });
    }
  }
  const onClick = (/** @type {MouseEvent} */ event) => isRepeatedClick(event) && event.preventDefault();
  const submitButton = h(
    "button",
    { class: danger ? "primary danger" : "primary", "aria-disabled": busy, onClick },
    submit,
  );
  return h(
    "form",
    { onSubmit: handle, onInvalidCapture: unfold },
    children,
    h("div", { class: "form-end" }, error && notice("bad", error), toolbar(secondary, submitButton)),
  );
}

/**
 * A browser reports an invalid field only if it can show it.
 * @param {Event} event
 */
function unfold(event) {
  /** @type {Element} */ (event.target).closest("details")?.setAttribute("open", "");
}

/**
 * Edits the view's `search` parameter.
 * @param {{label: string}} props
 */
export function Search({ label }) {
  const { search = "" } = route.value.query;
  const [text, setText] = useState(search);
  const timer = useRef(0);
  useLayoutEffect(() => {
    setText(search);
    return () => clearTimeout(timer.current);
  }, [search]);
  /** @param {Event} event */
  function onInput(event) {
    const typed = valueOf(event);
    setText(typed);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setQuery({ search: typed }), SEARCH_DELAY_MS);
  }
  return h("input", { type: "search", "aria-label": label, placeholder: label, value: text, onInput });
}

/**
 * A one-line form that puts its values into the address when it is submitted.
 * @param {{label: string, name: string, submit: string, children?: Children}} props
 */
export function Lookup({ label, name, submit, children }) {
  const current = route.value.query[name];
  /** @param {Event} event */
  function onSubmit(event) {
    event.preventDefault();
    setQuery(
      /** @type {Query} */ (Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)))),
    );
  }
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useLayoutEffect(() => {
    if (input.current) input.current.value = current ?? "";
  }, [current]);
  return h(
    "form",
    { class: "lookup", role: "search", "aria-label": submit, onSubmit },
    children,
    h("input", { ref: input, name, "aria-label": label, placeholder: label, autocomplete: "off" }),
    h("button", null, submit),
    current && button("Clear", () => setQuery({ [name]: undefined })),
  );
}

/** @type {(content: Blob, fileName: string) => void} */
export const saveFile = (content, fileName) => {
  const href = URL.createObjectURL(content);
  Object.assign(document.createElement("a"), { href, download: fileName }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
};
