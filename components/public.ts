/** The exports of the package `consortium` for other programs. */
export type { Finding } from "../src/config/findings.js";
export type { StackInput } from "../src/config/schema.js";
export { Consortium, type ConsortiumOptions, type ConsortiumOutputs } from "./consortium.js";
export type { ConsortiumSettings } from "./settings.js";
export { SettingsError } from "./stack.js";
