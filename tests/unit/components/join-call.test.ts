import { Children, isValidElement, type ReactNode } from 'react'
import { afterAll, afterEach, expect, it, vi } from 'vitest'
import { JoinCallForm } from '#components/events/join-call.tsx'

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

vi.mock('#components/events/call-opens-elsewhere.ts', () => ({ callOpensElsewhere: async () => true }))

afterEach(() => void vi.unstubAllGlobals())

type Props = { action?: string; onSubmit?(): void; children?: ReactNode }

function formsIn(node: ReactNode): Props[] {
  return Children.toArray(node)
    .filter(isValidElement<Props>)
    .flatMap(({ type, props }) => (type === 'form' ? props : formsIn(props.children)))
}

it.each([
  { isOutsider: false, requests: ['/api/boards/e/participants'] },
  { isOutsider: true, requests: [] },
])(
  'opens the call and the board, and joins the board unless that needs a sign-in: %j',
  async ({ isOutsider, requests }) => {
    const fetch = vi.fn(async (_address: string) => new Response())
    const assign = vi.fn()
    vi.stubGlobal('fetch', fetch)
    vi.stubGlobal('location', { assign })
    const joiner = { name: 'Ana', signedIn: false, boardName: 'Ana' }

    const [join] = formsIn(
      JoinCallForm({ token: 't', event: { id: 'e', slug: 'tea' }, joiner, label: 'Join', isOutsider }),
    )
    join?.onSubmit?.()

    await expect.poll(() => assign.mock.calls).toEqual([['/seat/t']])
    expect(join?.action).toBe('/api/join/t')
    expect(fetch.mock.calls.map(([address]) => address)).toEqual(requests)
  },
)
