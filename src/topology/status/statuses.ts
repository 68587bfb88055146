import { networkTypes } from "../networks.js";
import { type Alarms, commonAlarms } from "./alarms.js";

/** The health rules of each network type. */
export const networkStatusRules = networkTypes.flatMap(({ status }) => status ?? []);

/** Every alarm that a finding may raise. */
export const alarms: Alarms = Object.assign(
  {},
  commonAlarms,
  ...networkStatusRules.map((kind) => kind.alarms),
);
