import { h } from "preact";
import { session, signIn } from "../api/session.js";
import { Field, Form } from "../ui/controls.js";
import { hint, notice, Page } from "../ui/layout.js";

export function SignIn() {
  const form = h(
    Form,
    { submit: "Sign in", onSubmit: signIn },
    session.value.expired && notice("info", "Your session has ended. Sign in to continue."),
    h(Field, {
      label: "Username",
      name: "username",
      autocomplete: "username",
      autocapitalize: "off",
      required: true,
      autofocus: true,
    }),
    h(Field, {
      label: "Password",
      name: "password",
      type: "password",
      autocomplete: "current-password",
      required: true,
    }),
  );
  return h(
    "main",
    { class: "sign-in card" },
    h("img", { src: "icon.svg", alt: "", width: 44, height: 44 }),
    h(Page, { title: "Sign in", about: "Reprise message broker" }, form),
    hint("Use an application user of this WildFly server."),
  );
}
