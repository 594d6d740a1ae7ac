import { h } from "preact";
import { session, signIn, startSingleSignOn } from "../api/session.js";
import { Field, Form } from "../ui/controls.js";
import { hint, notice, Page } from "../ui/layout.js";

export function SignIn() {
  const { singleSignOn, failure } = session.value;
  const provider = h(
    Form,
    { submit: "Single sign-on", onSubmit: startSingleSignOn },
    failure && notice("bad", failure),
  );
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
    h(Page, { title: "Sign in", about: "Reprise message broker" }, singleSignOn && provider, form),
    !singleSignOn && hint("Use an application user of this WildFly server."),
  );
}
