import type { Site } from '#tests/bench/site'

/** Someone who sends one request after another. Both functions fail unless the site accepts. */
export type Visitor = {
  get(path: string): Promise<string>
  post<T = unknown>(path: string, body: object): Promise<T>
}

export function visitorOf({ url }: Site, cookie = ''): Visitor {
  async function send(path: string, body?: object): Promise<string> {
    const post = body && { method: 'POST', body: JSON.stringify(body) }
    const answer = await fetch(url + path, { ...post, headers: { cookie, 'content-type': 'application/json' } })
    const text = await answer.text()
    if (!answer.ok) throw new Error(`${path} was answered with ${answer.status}: ${text.slice(0, 300)}`)
    return text
  }

  return { get: (path) => send(path), post: async (path, body) => JSON.parse(await send(path, body)) }
}
