import { t } from '#lib/translation/t'

type Options = { waitMs: number; slowText: string; emailText: string }

/**
 * The script that makes a form ignore a second, unchanged submit while the first is on its way. It is inline, because a
 * connection that is slow enough for a second press may not have loaded the page's other scripts.
 */
export function secondPressScript(): string {
  const options: Options = {
    waitMs: 20_000,
    slowText: t('This is taking long. Check your connection, and try again.'),
    emailText: t('If you get several emails, use the newest.'),
  }

  return `(${ignoreSecondPress})(${JSON.stringify(options).replaceAll('<', '\\u003c')})`
}

/** Browsers get this function's source, so it must use nothing from outside. */
function ignoreSecondPress({ waitMs, slowText, emailText }: Options): void {
  type Press = { form: HTMLFormElement; content: string; at: number }

  const lastPresses = new WeakMap<HTMLFormElement, Press>()
  /** The form whose answer will replace the page. There is only one, since a browser drops an earlier request. */
  let loadingForm: HTMLFormElement | null = null

  addEventListener('submit', ignoreIfRepeated, true)
  // Without `capture`, this comes after React, which prevents the default for a server action.
  addEventListener('submit', notePageLoad)
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) loadingForm = null
  })

  function ignoreIfRepeated(event: SubmitEvent): void {
    const form = event.target as HTMLFormElement
    const press = { form, content: contentOf(form, event.submitter), at: Date.now() }
    const last = lastPresses.get(form)

    if (last && isOnItsWay(last) && !takesLong(last) && last.content === press.content) {
      event.preventDefault()
      event.stopImmediatePropagation()
      return
    }

    lastPresses.set(form, press)
    showNoticeWhileSlow(press)
  }

  function notePageLoad(event: SubmitEvent): void {
    const form = event.target as HTMLFormElement
    if (event.defaultPrevented || form.hasAttribute('target')) return

    loadingForm = form.getAttribute('method')?.toLowerCase() === 'post' ? form : null
  }

  function isOnItsWay(press: Press): boolean {
    const { form } = press
    if (!form.isConnected || lastPresses.get(form) !== press) return false

    return form === loadingForm || form.querySelector('[data-action-pending]') !== null
  }

  function takesLong({ at }: Press): boolean {
    return Date.now() - at >= waitMs
  }

  /** What the form sends. With an emailed code only its digits count, since the first request uses the code up. */
  function contentOf(form: HTMLFormElement, button: HTMLElement | null): string {
    const code = form.querySelector<HTMLInputElement>('[data-emailed-code]')
    if (code) return code.value.normalize('NFKC').replace(/\s/g, '')

    return JSON.stringify([...new FormData(form, button)], (_, value) =>
      value instanceof File ? [value.name, value.size] : value,
    )
  }

  function showNoticeWhileSlow(press: Press): void {
    const notice = document.createElement('p')
    notice.className = 'slow-form-notice'
    notice.setAttribute('role', 'alert')
    notice.textContent = press.form.hasAttribute('data-sends-email') ? `${slowText} ${emailText}` : slowText

    const timer = setInterval(() => {
      if (!isOnItsWay(press)) {
        clearInterval(timer)
        notice.remove()
      } else if (takesLong(press) && !notice.isConnected) document.body.append(notice)
    }, 250)
  }
}
