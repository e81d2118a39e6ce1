/**
 * Hides the passwords of the addresses in an error. Errors repeat wrong arguments, and often end up in the log of a job.
 * The placeholder in an example such as `user:password@host` stays.
 */
export function withoutPasswords(text: string): string {
  return text
    // An address that was taken for a path has lost one of its two slashes.
    .replaceAll(/(:\/\/?[^\s:/]*:)(?!password@host\b)\S+@/g, '$1***@')
    .replaceAll(/([?&](?:ssl)?password=)[^\s&'"]+/g, '$1***')
}
