// In a project of your own, replace this file with a copy of the one that it imports.
export * from '../open-log.mjs'
