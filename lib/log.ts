import pino, { type Logger } from 'pino'

const shared = globalThis as { __quorumLog?: Logger }

/** Writes JSON lines to standard error, at LOG_LEVEL. Log ids and codes, never email addresses, names or tokens. */
export function log(): Logger {
  shared.__quorumLog ??= pino(
    {
      level: process.env.LOG_LEVEL || 'info',
      base: null,
      redact: ['*.email', '*.token', '*.cookie', 'email', 'token', 'cookie'],
    },
    pino.destination({ fd: 2, sync: false }),
  )
  return shared.__quorumLog
}
