import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, expect, it, vi } from 'vitest'
import { SetupChecklist } from '#components/sample/setup-checklist.tsx'

const done = { event: true, people: true, email: true }
const shown = (mode: 'local' | 'production') =>
  renderToStaticMarkup(<SetupChecklist done={done} mode={mode} hide={async (state) => state} />)

afterEach(() => vi.unstubAllEnvs())

it('ends with a test email on a site that is online', () => {
  expect(shown('production')).toMatch(/You’re all set.*Send a test email/)
  expect(shown('production')).not.toContain('Put the site online')
})

it.each([
  ['a clone', undefined, undefined, 'npm run deploy -- root@meet.example.org'],
  ['the package', '/site', undefined, 'sudo npx quorum setup'],
  ['a container', '/site', 'true', 'SITE_URL'],
])('ends with how to put %s online, and is not complete until then', (_what, home, container, way) => {
  vi.stubEnv('QUORUM_HOME', home)
  vi.stubEnv('QUORUM_CONTAINER', container)

  expect(shown('local')).toMatch(new RegExp(`First steps.*Put the site online.*${way}`))
  expect(shown('local')).not.toContain('Send a test email')
})
