/** The build imports an SQL file as its text. */
declare module '*.sql' {
  const text: string
  export default text
}
