/** Maximum line length in characters. A stack trace logged on one line can have tens of thousands of characters. */
const maxLineLength = 1024 * 1024;

/** Splits chunks of text into lines. A line longer than `maxLineLength` is emitted in parts. */
export class Lines {
  readonly #end: string | RegExp;
  #open: string[] = [];
  #length = 0;

  /** @param end the line terminator */
  constructor(end: string | RegExp = "\n") {
    this.#end = end;
  }

  /** Returns the lines that this chunk completes. */
  push(text: string): string[] {
    const lines = text.split(this.#end);
    const rest = lines.pop() ?? "";
    if (lines.length > 0) lines[0] = this.rest() + lines[0];
    if (rest !== "") this.#open.push(rest);
    this.#length += rest.length;
    if (this.#length > maxLineLength) lines.push(this.rest());
    return lines;
  }

  /** Consumes the text after the last line terminator. */
  rest(): string {
    const text = this.#open.join("");
    this.#open = [];
    this.#length = 0;
    return text;
  }
}
