/** The code that needs the Kubernetes SDK. Import it lazily: it takes 0.5 s to load, and Docker stacks never use it. */
export { Exec, PortForward } from "@kubernetes/client-node";
export { loadContext } from "./kubeconfig.js";
