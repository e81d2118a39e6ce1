/** One of several processes that send commands to a store. Its argument is the store's database. */
import { type CommandLap, sendCommands } from './command-clients'
import { newPool } from './database'
import { allStores } from './stores/all'

const kind = allStores.find(({ database }) => database === process.argv[2])!
const store = await kind.open(newPool(kind.database))

// A failed command ends this process with its error, which the parent notices.
process.on('message', (lap: CommandLap) => {
  void sendCommands(store, lap).then((calls) => process.send!(calls))
})
process.on('disconnect', () => process.exit())
process.send!('ready')
