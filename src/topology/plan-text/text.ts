/** The type-specific content of the network page. */
export interface NetworkText {
  /** Network type and version, e.g. `Fabric 2.5`. */
  readonly title: string;
  readonly sections: readonly (readonly [title: string, text: string])[];
  /** Steps that follow the start of its services, one paragraph each. */
  readonly afterPhases: readonly string[];
}
