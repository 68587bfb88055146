/** The parts of the Kubernetes SDK in use. Import lazily: it takes 0.5 s to load, and Docker stacks do not need it. */
export { Exec, KubeConfig, PortForward } from "@kubernetes/client-node";
