/**
 * Stands for the application's login. Without ADMIN_SESSION, it admits nobody.
 *
 * @param {Request} request
 */
export function isAdmin({ headers }) {
  const session = process.env.ADMIN_SESSION
  return Boolean(session) && headers.get('cookie') === `session=${session}`
}
