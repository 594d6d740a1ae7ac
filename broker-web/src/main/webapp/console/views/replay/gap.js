import { h } from "preact";
import { Field } from "../../ui/controls.js";

export const acceptGapField = () =>
  h(Field, { type: "checkbox", name: "acceptGap", required: true, label: "Replay without the missing messages" });
