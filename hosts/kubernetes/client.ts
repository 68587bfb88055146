/** What we use of Kubernetes' SDK. Import it on demand: it takes half a second to load, and servers do not need it. */
export { Exec, KubeConfig, PortForward } from "@kubernetes/client-node";
