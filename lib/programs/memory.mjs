import { totalmem } from 'node:os'
import process from 'node:process'

/**
 * The bytes of memory that this machine or its container has. Early versions of Node 18 can't read a container's limit.
 * @type {() => number}
 */
export const usableMemory = () => Math.min(process.constrainedMemory?.() || Number.POSITIVE_INFINITY, totalmem())
