/** The exports of the package `consortium` for other programs. */
export type { Finding } from "../src/config/findings.js";
export type { StackInput } from "../src/config/schema.js";
export type { IngressRule } from "../src/topology/plan/machines.js";
export { Consortium, type ConsortiumOptions, type StackFileArgs } from "./consortium.js";
export type { CreateMachines, Machine, MachineRequest } from "./machines/types.js";
export type { ConsortiumOutputs } from "./program.js";
export type { ConsortiumSettings } from "./settings.js";
export { SettingsError } from "./stack.js";
