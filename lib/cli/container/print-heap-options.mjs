// For entrypoint.sh, since a container has no supervisor that starts Node with these options.
import process from 'node:process'
import { heapOptionsOf } from '../bootstrap/heap-options.mjs'

console.log(heapOptionsOf({ NODE_OPTIONS: process.argv[2] }).join(' '))
