// A program that TypeScript compiles to CommonJS.
import { equal } from 'node:assert/strict'
import { GoetheError, readConfig } from 'goethe'
import { isGoetheError } from 'goethe/core'

equal(readConfig().grpc.port, 1337)
equal(isGoetheError(new GoetheError('GOETHE_CLOSED', 'The log is closed')), true)
