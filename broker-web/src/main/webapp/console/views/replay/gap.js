import { h } from "preact";
import { Field } from "../../ui/controls.js";

/**
 * Whether a replay of consumed messages would lack some.
 * @param {Row} counts those of its dry run
 */
export const hasGap = (counts) => counts.missingMsgCount > 0 || counts.unrecordedBeforeTime > 0;

export const acceptGapField = () =>
  h(Field, { type: "checkbox", name: "acceptGap", required: true, label: "Replay without the missing messages" });
