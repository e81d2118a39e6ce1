import { type Calls, callsOf } from './laps'
import { type OrderStore, mustBeStocked } from './stores/order-store'

/** The share of one process in a lap of commands. */
export interface CommandLap {
  /** The numbers of its clients. */
  clients: number[]
  clientsOfAll: number
  orders: number
  durationMs: number
}

/** Each client chooses among orders of its own, so no command has to be repeated. */
export function sendCommands(store: OrderStore, lap: CommandLap): Promise<Calls> {
  const { clients, clientsOfAll, orders, durationMs } = lap
  const ordersOfClient = Math.floor(orders / clientsOfAll)
  return callsOf(clients, durationMs, async (client) => {
    const order = Math.floor(Math.random() * ordersOfClient) * clientsOfAll + client
    mustBeStocked(order, await store.command(order))
  })
}
