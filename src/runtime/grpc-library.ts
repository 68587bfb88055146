/** For a lazy import. tsx and the bundle give a dynamic import of this CommonJS package different shapes. */
export { Client, connectivityState, credentials, status } from "@grpc/grpc-js";
