import { Client } from 'pg'
import { afterEach, expect, it, vi } from 'vitest'
import { log } from '#lib/log'
import { listener } from '#lib/realtime/postgres-listener'

afterEach(() => vi.restoreAllMocks())

it('logs no warning when it is stopped while it starts to listen', async () => {
  const warnings = vi.spyOn(log(), 'warn')
  const stopped = Promise.withResolvers<void>()

  const { query } = Client.prototype
  vi.spyOn(Client.prototype, 'query').mockImplementation(function (this: Client, ...args: unknown[]) {
    const answer = Reflect.apply(query, this, args)
    if (args[0] === 'LISTEN quorum_test') stopped.resolve(listener().stop())
    return answer
  })

  listener().add('quorum_test', { onNotification: () => undefined, onGap: () => undefined })
  await stopped.promise

  expect(warnings).not.toHaveBeenCalled()
})
