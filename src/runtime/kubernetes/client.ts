/** Re-exports the Kubernetes SDK. Import this module lazily: it takes 0.5 s to load, and Docker stacks never use it. */
export { Exec, KubeConfig, PortForward } from "@kubernetes/client-node";
