/** The part of a logger such as pino's that a member uses. */
export interface MemberLogger {
  info(message: string): void
  info(fields: object, message: string): void
  warn(fields: object, message: string): void
  error(fields: object, message: string): void
}
