import { ServerResponse } from 'node:http'
import { trapFieldName } from '#domains/site/rules-doubtful-forms'
import { env } from '#lib/env'
import type { Handler } from '#lib/http/handler/api-operation'
import { withRequestContext } from '#lib/http/request-context'

type Values = Record<string, string>

/** `params` are those in the route's path. `address` is the client's IP address. */
type Options = { params?: Values; address?: string; cookie?: string; asJson?: boolean; accept?: string }

/** Posts a plain form to a route, once. The answer is 303, or 429 if it asks for one more press. */
export function postForm(route: Handler, values: Values, options: Options = {}): Promise<Response> {
  const { params = {}, address = '203.0.113.7', cookie, asJson, accept = '*/*' } = options
  const path = route.operation?.path.replace(/\{(\w+)\}/g, (_, name) => params[name] ?? '')
  const request = new Request(env().siteUrl + path, {
    method: 'POST',
    body: asJson ? JSON.stringify(values) : new URLSearchParams(values),
    headers: { accept, ...(cookie && { cookie }), ...(asJson && { 'content-type': 'application/json' }) },
  })

  const context = { response: new ServerResponse({ method: 'POST' } as never), address, loopback: false, nonce: '' }
  return withRequestContext(context, () => route(request, { params: Promise.resolve(params) }))
}

/** The same from a browser, with the field that `TrapField` adds on our pages. */
export function postPageForm(route: Handler, values: Values, options: Options = {}): Promise<Response> {
  return postForm(route, { [trapFieldName]: '', ...values }, { ...options, accept: 'text/html' })
}

/** Posts a page's form, and presses once more if the site asks for that. */
export async function postFormAsPerson(route: Handler, values: Values, options: Options = {}): Promise<Response> {
  const answer = await postPageForm(route, values, options)
  return (await asksForPress(answer)) ? postForm(route, hiddenFieldsIn(await answer.text()), options) : answer
}

/** Whether the answer is the page with one more button. Other limits have its status too. */
export async function asksForPress(answer: Response): Promise<boolean> {
  return answer.status === 429 && 'pressToken' in hiddenFieldsIn(await answer.clone().text())
}

const signs: Values = { '&amp;': '&', '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#39;': "'" }

/** The hidden fields of a page, with line breaks as a browser sends them. */
export function hiddenFieldsIn(html: string): Values {
  const decode = (text: string) => text.replace(/&#?\w+;/g, (code) => signs[code] ?? code).replace(/\r\n?|\n/g, '\r\n')
  const fields = [...html.matchAll(/<input type="hidden" name="([^"]*)" value="([^"]*)">/g)]

  return Object.fromEntries(fields.map(([, name = '', value = '']) => [decode(name), decode(value)]))
}
