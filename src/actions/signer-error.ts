/** An external signer failed, or its answer is invalid. */
export class SignerError extends Error {
  readonly problem: string;
  readonly remedy: string;

  constructor({ organization }: { readonly organization: string }, problem: string, remedy: string) {
    super(`the signer of ${organization} ${problem}; ${remedy}`);
    this.problem = `the signer ${problem}`;
    this.remedy = remedy;
  }
}

/** A signer's key store has refused its login, which says nothing about the key. */
export class SignerLoginError extends SignerError {}

/** Returns a `SignerError`, and throws any other error. */
export function asSignerError(error: unknown): SignerError {
  if (error instanceof SignerError) return error;
  throw error;
}
