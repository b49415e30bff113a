'use client'

import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { Joiner } from '#domains/events/meeting-links/api'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { callOpensElsewhere } from './call-opens-elsewhere.ts'
import { rememberCallLink, someoneElseSuffix } from './remembered-call-link.ts'

// The Join controls in this file open the video call in a new tab, and the event's board in the current tab.

/** How long to wait for the request that joins the board. After that, the board's page opens anyway. */
const joinTimeoutMs = 5_000

/** If the request fails, the board's page asks for what is missing: a name, an admission code or a sign-in. */
async function tryToPost(path: string, body: object): Promise<void> {
  await fetch(path, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
    // Without tabs, this page is leaving for the call.
    keepalive: true,
    signal: AbortSignal.timeout(joinTimeoutMs),
  }).catch(() => undefined)
}

/** Goes to the board once `request` has ended, unless the call takes this window. */
async function goToBoard(path: string, request?: Promise<void>): Promise<void> {
  const [isFree] = await Promise.all([callOpensElsewhere(), request])
  if (isFree) location.assign(path)
}

type Props = { token: string; event: { id: string; slug: string }; joiner: Joiner; label: string; isOutsider: boolean }

/**
 * The Join button for a guest's personal link to the call. It also joins the board. People pass their link on, so it
 * says whose seat this is, and lets anyone else in without that seat.
 */
export function JoinCallForm({
  token,
  event,
  joiner: { name, signedIn, boardName },
  label,
  isOutsider,
}: Props): ReactNode {
  async function openBoard(): Promise<void> {
    rememberCallLink(event.id, paths.join(token))
    // The form checks an outsider in. They join the board after its sign-in.
    if (isOutsider) return goToBoard(paths.seat(token))

    // The guest may have changed their name since this page was loaded.
    const body = { id: newId(), name: boardName, keepName: true, joinToken: token }
    await goToBoard(paths.seat(token), tryToPost(paths.api.boardParticipants(event.id), body))
  }

  async function openBoardAsSomeoneElse(): Promise<void> {
    rememberCallLink(event.id, paths.join(token) + someoneElseSuffix)
    // The new tab sends the same, but this one can't wait for it, and the seat must be forgotten before the board loads.
    await goToBoard(paths.board(event.slug), tryToPost(paths.api.join(token), { someoneElse: true }))
  }

  const opensCall = { method: 'post', action: paths.api.join(token), target: '_blank', rel: 'noopener' }
  return (
    <div className="grid gap-3">
      {name ? (
        <p>
          {tRich('You’re joining as {name}', {
            name: (
              <strong className="heading block text-title wrap-anywhere">
                <bdi>{name}</bdi>
              </strong>
            ),
          })}
        </p>
      ) : null}
      <div className="flex flex-wrap gap-3">
        <form {...opensCall} onSubmit={() => void openBoard()} className="grow-3">
          <SubmitButton wide>{label}</SubmitButton>
        </form>
        {signedIn ? null : (
          <form {...opensCall} onSubmit={() => void openBoardAsSomeoneElse()} className="grow">
            <input type="hidden" name="someoneElse" value="true" />
            <SubmitButton variant="secondary" wide>
              {t('I’m someone else')}
            </SubmitButton>
          </form>
        )}
      </div>
    </div>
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
      onClick={() => void goToBoard(paths.board(slug))}
    >
      {label}
    </a>
  )
}
