'use client'

import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'
import { rememberCallLink } from './remembered-call-link.ts'

// The Join controls in this file open the video call in a new tab, and the event's board in the current tab.

/** How long to wait for the request that joins the board. After that, the board's page opens anyway. */
const joinTimeoutMs = 5_000

type Props = { token: string; event: { id: string; slug: string }; name: string }

/**
 * The Join button for a guest's personal link to the call. It also joins the board: as the signed-in member, or else as
 * a guest called `name`.
 */
export function JoinCallForm({ token, event, name }: Props): ReactNode {
  async function openBoard(): Promise<void> {
    rememberCallLink(event.id, paths.join(token))
    // If this request fails, the board's page asks for what is missing: a name, an admission code or a sign-in.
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
      <SubmitButton wide>{tIn('online meeting', 'Join')}</SubmitButton>
    </form>
  )
}

type LinkProps = { url: string; slug: string; label?: string; className?: string }

/** A direct link to the video call. Organizers and moderators get this instead of a guest's personal link. */
export function JoinCallLink({ url, slug, label = t('Join online'), className = 'text-link' }: LinkProps): ReactNode {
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
