import { h, render } from "preact";
import { restoreSession, session } from "./api/session.js";
import { usePolling } from "./state/polling.js";
import { useStore } from "./state/store.js";
import { whenLoaded } from "./ui/states.js";
import { Shell } from "./views/shell.js";
import { SignIn } from "./views/sign-in.js";

function App() {
  const restored = usePolling(restoreSession, "session", { once: true });
  const { username } = useStore(session);
  return whenLoaded(restored, () => (username ? h(Shell, null) : h(SignIn, null)));
}

render(h(App, null), /** @type {HTMLElement} */ (document.getElementById("app")));
