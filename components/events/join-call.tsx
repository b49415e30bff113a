'use client'

import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { rememberCallLink } from './remembered-call-link.ts'

// Joining opens the call in a new tab, and the board in this one.

/** The board opens after this long even if joining it has no answer yet. */
const joinTimeoutMs = 5_000

type Props = { token: string; event: { id: string; slug: string }; name: string }

/** The button of a personal link. It also joins the board: as the signed-in member, or else as a guest with `name`. */
export function JoinCallForm({ token, event, name }: Props): ReactNode {
  async function openBoard(): Promise<void> {
    rememberCallLink(event.id, paths.join(token))
    // If this is refused, the board asks for what is missing: a name, a code or a sign-in.
    await fetch(paths.api.boardParticipants(event.id), {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ id: newId(), name, joinToken: token }),
      signal: AbortSignal.timeout(joinTimeoutMs),
    }).catch(() => undefined)
    location.assign(paths.board(event.slug))
  }

  return (
    <form method="post" action={paths.api.join(token)} target="_blank" onSubmit={() => void openBoard()} rel="noopener">
      <SubmitButton wide>Join</SubmitButton>
    </form>
  )
}

type LinkProps = { url: string; slug: string; label?: string; className?: string }

/** The call's own link, which organizers and moderators get. */
export function JoinCallLink({ url, slug, label = 'Join online', className = 'text-link' }: LinkProps): ReactNode {
  return (
    <a
      href={url}
      target="_blank"
      rel="noopener nofollow"
      className={className}
      onClick={() => setTimeout(() => location.assign(paths.board(slug)))}
    >
      {label}
    </a>
  )
}
