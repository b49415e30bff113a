import { afterAll, describe, expect, it, vi } from 'vitest'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { sessionCookie } from '#lib/auth/session'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { newId } from '#lib/ids'
import { aPage } from '#tests/integration/support/mentions'
import { aMember } from '#tests/support/community/factories'
import { writeEntry } from '../../../app/organize/library/entries/[id]/actions.ts'

// "Save and unpublish", tested with the real server action.

// Other files have loaded these modules without the mocks, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())
afterAll(closeRateLimiters)

const asking = vi.hoisted(() => ({ cookie: '' }))
vi.mock('next/headers', () => ({ headers: async () => new Headers(asking), cookies: async () => new Map() }))
vi.mock('next/cache', () => ({ refresh: () => undefined }))

async function signIn(): Promise<void> {
  const { sessionId } = await aMember('Ana', 'organizer')
  asking.cookie = (await sessionCookie(sessionId)).split(';')[0] ?? ''
}

function submit(values: FormValues) {
  const form = new FormData()
  for (const [name, value = ''] of Object.entries(values)) form.append(name, value)
  return writeEntry({ failure: null, values: {} }, form)
}

/** A save that works ends in a redirect. */
const save = (values: FormValues) => expect(submit(values)).rejects.toThrow('NEXT_REDIRECT')

const text = 'One\n\nTwo\n\nThree'

async function openPage(): Promise<FormValues> {
  const { id } = await aPage('Clocks', text)
  return {
    id,
    formId: newId(),
    revision: '0',
    kind: 'article',
    title: 'Clocks',
    description: 'A page.',
    day: '2026-01-01',
  }
}

describe('after unpublishing a page with an invalid field', () => {
  /** The form after that, with the field corrected. */
  async function corrected(form: FormValues): Promise<FormValues> {
    const mine = { ...form, markdown: `${text} by Ana` }
    const { failure, values } = await submit({ ...mine, intent: 'withdraw', day: 'soon' })
    expect(failure?.message).toContain('unpublished')
    return { ...mine, revision: values.revision ?? '', intent: 'draft' }
  }

  it('the next save works', async () => {
    await signIn()
    await save(await corrected(await openPage()))
  })

  it('the next save merges what someone else had saved', async () => {
    await signIn()
    const form = await openPage()
    await save({ ...form, markdown: `Bo: ${text}`, intent: 'save' })
    const { values } = await submit(await corrected(form))
    expect(values.markdown).toBe(`Bo: ${text} by Ana`)
  })
})
